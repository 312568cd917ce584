package io.gregor.itest.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.Background;
import io.gregor.itest.GregorProcess.Finished;
import io.gregor.itest.ShellSocket;
import io.gregor.itest.security.TestCertificates;
import io.gregor.itest.security.TestKey;
import io.gregor.itest.security.TestStores;
import io.gregor.testkit.RawClient;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The quorum moves to TLS while it runs, as docs/operate/controllers.md says. The nodes' files keep plain text. */
class ControllerTlsIT {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    private Cluster cluster;

    @AfterEach
    void stop() {
        Optional.ofNullable(cluster).ifPresent(Cluster::close);
    }

    @Test
    void theMoveGoesBackAfterAFailureSurvivesItsLeaderAndEndsPlainTextForGood() throws IOException {
        cluster = new Cluster(directory, Cluster.BROKERS, GregorNode::new);
        cluster.start();
        TopicPartition orders = cluster.topics().create("orders", Cluster.BROKERS);
        cluster.clients().write(orders, List.of("before"));

        assertThat(cluster.shell(1, move("other", TestCertificates.serverElsewhere()))
                        .output())
                .contains("accept only PLAINTEXT again", "its login with SSL at controller=1 fails");
        assertThat(cluster.shell(1, "cluster:status").output()).doesNotContain("still open");

        String move = move("node", TestCertificates.server());
        killTheLeaderHalfway(move);
        assertThat(cluster.shell(2, "cluster:status").output()).contains("still open to plain text");
        cluster.restart(1);
        try (RawClient plain = RawClient.connect(cluster.controllerPort(3))) {
            plain.call(new ApiVersionsRequest.Builder().build(), 0);
            Finished repeated = cluster.shell(2, move);
            assertThat(repeated.output())
                    .contains("accept only SSL", "CONTROLLER:SSL", "listener.name.controller.ssl.client.auth=required");
            assertThat(plain.isClosedByPeer()).isTrue();
        }
        assertThat(cluster.shell(2, "change:undo").output()).contains("changes only in steps");

        cluster.kill(1, 2, 3);
        cluster.restart(1, 2, 3);
        assertThat(Cluster.BROKERS).noneMatch(id -> RawClient.responds(cluster.controllerPort(id)));
        cluster.topics().awaitFullIsr(orders);
        cluster.clients().write(orders, List.of("after"));
        assertThat(cluster.clients().read(orders)).containsExactly("before", "after");
    }

    /** Kills the node that runs the command as soon as that node reports the first step. */
    private void killTheLeaderHalfway(String move) {
        ByteArrayOutputStream printed = new ByteArrayOutputStream() {
            private boolean hasKilled;

            @Override
            public synchronized void write(int next) {
                super.write(next);
                if (!hasKilled && toString(StandardCharsets.UTF_8).contains("each node calls with PLAINTEXT")) {
                    hasKilled = true;
                    cluster.kill(1);
                }
            }
        };
        CompletableFuture<Finished> command =
                Background.supply(() -> ShellSocket.call(cluster.spec(1).home(), move, printed));
        Waits.soon().until(command::isDone);
        assertThat(cluster.isAlive(1))
                .as(printed.toString(StandardCharsets.UTF_8))
                .isFalse();
    }

    private String move(String name, TestKey key) {
        return "listener:set CONTROLLER protocol=SSL ssl.client.auth=required --cluster ssl.keystore.type=PEM"
                + " ssl.keystore.location=" + key.pem(directory.resolve(name + ".pem"))
                + " ssl.truststore.type=PEM ssl.truststore.location="
                + TestStores.write(directory.resolve("ca.pem"), TestStores.pem(TestCertificates.authority()));
    }
}
