package io.gregor.itest.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.GregorProcess.Finished;
import io.gregor.itest.security.TestCertificates;
import io.gregor.itest.security.TestKey;
import io.gregor.itest.security.TestStores;
import io.gregor.testkit.RawClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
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
    void theMoveGoesBackAfterAFailureContinuesFromHalfwayAndEndsPlainTextForGood() throws IOException {
        cluster = new Cluster(directory, Cluster.BROKERS, GregorNode::new);
        cluster.start();
        TopicPartition orders = cluster.topics().create("orders", Cluster.BROKERS);
        cluster.clients().write(orders, List.of("before"));

        assertThat(cluster.shell(1, move("other", TestCertificates.serverElsewhere()))
                        .output())
                .contains("accept only PLAINTEXT again", "its login with SSL at controller=1 fails");
        assertThat(cluster.shell(1, "cluster:status").output()).doesNotContain("still open");

        String move = move("node", TestCertificates.server());
        stopHalfway(move);
        cluster.kill(1);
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

    /** Stores the first step, which is all that remains of a command whose node has died after that step. */
    private void stopHalfway(String move) {
        List<AlterConfigOp> step = Stream.of(
                        move.replace("protocol=SSL", "protocol=PLAINTEXT,SSL").split(" "))
                .filter(word -> word.contains("="))
                .map(word -> ("cluster.listener.controller." + word).split("=", 2))
                .map(pair -> new AlterConfigOp(new ConfigEntry(pair[0], pair[1]), AlterConfigOp.OpType.SET))
                .toList();
        Waits.get(cluster.admin()
                .incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.BROKER, ""), step))
                .all());
        Waits.soon()
                .untilAsserted(() ->
                        assertThat(cluster.shell(2, "node:status").output()).contains("still open to plain text"));
    }

    private String move(String name, TestKey key) {
        return "listener:set CONTROLLER protocol=SSL ssl.client.auth=required --cluster ssl.keystore.type=PEM"
                + " ssl.keystore.location=" + key.pem(directory.resolve(name + ".pem"))
                + " ssl.truststore.type=PEM ssl.truststore.location="
                + TestStores.write(directory.resolve("ca.pem"), TestStores.pem(TestCertificates.authority()));
    }
}
