package io.gregor.itest.longrun.rollouts;

import static io.gregor.itest.cluster.Waits.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.Background;
import io.gregor.itest.LongRun;
import io.gregor.itest.cluster.Cluster;
import io.gregor.itest.cluster.GregorNode;
import io.gregor.itest.cluster.NodeSpec;
import io.gregor.itest.cluster.Waits;
import io.gregor.itest.plugins.ExtensionJars;
import io.gregor.itest.plugins.extensions.RecordingReporter;
import io.gregor.itest.plugins.recorded.CheckedVersion;
import io.gregor.itest.plugins.recorded.HandlerCalls;
import io.gregor.itest.plugins.recorded.Requests;
import io.gregor.itest.security.TestCertificates;
import io.gregor.itest.security.TestKey;
import io.gregor.itest.security.TestStores;
import io.gregor.itest.shipped.Operator;
import io.gregor.testkit.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.requests.ElectLeadersRequest;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Brokers that join or return have the plugins of the record for their first client, unless the cluster secret or a signature forbids it. */
@LongRun(property = "gregor.it.joining")
class JoiningBrokersIT {
    private static final int NEW = 4;
    private static final int WANTS_SIGNATURES = 5;
    private static final int OTHER_SECRET = 6;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    private Cluster cluster;
    private CheckedVersion first;
    private CheckedVersion second;

    @BeforeEach
    void rollOut() throws IOException {
        cluster = new Cluster(directory, List.of(1), JoiningBrokersIT::node);
        cluster.start();
        first = CheckedVersion.write(directory, 1);
        second = CheckedVersion.write(directory, 2);
        run(first.rollout());
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void theVeryFirstCallGetsTheVersionOfTheRecord() {
        cluster.stop(3);
        try (HandlerCalls calls = new HandlerCalls(cluster)) {
            run(second.rollout() + " --skip 3");
            second.assertFirstOn(cluster, 3);
            second.assertFirstOn(cluster, NEW);

            cluster.stop(3);
            run("plugin:undo Checked --skip 3");
            first.assertFirstOn(cluster, 3);
            first.awaitOn(cluster, cluster.running());
            calls.finish(first, second);
        }
    }

    @Test
    void aNewBrokerGetsItsPluginsAfterAllHaveRestartedButOne() {
        run(second.rollout());
        cluster.stop(3);
        run("plugin:undo Checked --skip 3");
        cluster.kill(1, 2);
        cluster.restart(1, 2);

        first.assertFirstOn(cluster, NEW);
        first.assertFirstOn(cluster, 3);
        first.awaitOn(cluster, cluster.running());
    }

    @Test
    void aBrokerThatHasMissedALibraryMovesItsPluginBeforeItsFirstResponse() throws IOException {
        run("plugin:rollout " + first.writeLibrary(1, "patched") + CheckedVersion.BRIEFLY);
        cluster.stop(3);
        run("plugin:undo text --skip 3");

        first.assertFirstOn(cluster, 3);
        cluster.kill(3);
        first.assertFirstOn(cluster, 3);
    }

    @Test
    void aNewBrokerGetsTheEarlierLibraryThatAPluginStillNeeds() {
        run("plugin:rollout " + second.library() + CheckedVersion.BRIEFLY);

        first.assertFirstOn(cluster, NEW);
        cluster.kill(NEW);
        first.assertFirstOn(cluster, NEW);
    }

    @Test
    void aRestoreOfDeployBringsNoEarlierVersionBack() throws IOException {
        Path deploy = cluster.spec(3).home().resolve("deploy");
        Path backup = Files.createDirectory(directory.resolve("backup"));
        copy(deploy, backup);
        run(second.rollout());
        cluster.stop(3);
        Utils.delete(deploy.toFile());
        copy(backup, Files.createDirectory(deploy));
        Folders.protect(deploy);

        second.assertFirstOn(cluster, 3);
        second.awaitOn(cluster, List.of(3));

        Path values = second.folder().resolve("Checked.cfg");
        String before = Files.readString(values);
        Files.writeString(values, "key2=later\n");
        run("plugin:rollout " + values + CheckedVersion.BRIEFLY);
        cluster.stop(3);
        Files.writeString(deploy.resolve("Checked.cfg"), before);
        cluster.restart(3);
        assertThat(Requests.hearFirst(cluster.spec(3).port())).endsWith("later");

        new Operator(cluster.spec(3).home()).run("plugin:undo Checked.cfg");
        second.awaitOn(cluster, Cluster.BROKERS);
    }

    @Test
    void aNewBrokerStartsTheReporterThatADefaultNamesOnceItsPluginHasCome() throws IOException {
        run("plugin:rollout "
                + ExtensionJars.of("classes", "1.0.0", RecordingReporter.class)
                        .writeTo(directory.resolve("classes.jar"))
                + CheckedVersion.BRIEFLY);
        run("config:set --cluster metric.reporters=" + RecordingReporter.class.getName());

        cluster.add(NEW);

        soon().untilAsserted(() ->
                assertThat(ExtensionJars.events(cluster.spec(NEW).home())).contains("reporter configured node=" + NEW));
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.list(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(file.getFileName()));
            }
        }
    }

    @Test
    void neitherAnotherSecretNorARefusedJarHoldsUpClients() {
        cluster.add(WANTS_SIGNATURES, OTHER_SECRET);

        awaitOutput(1, "rollout:show", "refused to catch up .*not signed");
        awaitOutput(WANTS_SIGNATURES, "cluster:status", "Checked is not as the cluster has rolled it out");
        awaitOutput(OTHER_SECRET, "cluster:status", "record of plugins cannot be verified");
        for (int id : List.of(WANTS_SIGNATURES, OTHER_SECRET)) {
            assertThat(cluster.shell(id, "plugin:list state=live").output()).doesNotContain("Checked");
        }
        first.awaitOn(cluster, Cluster.BROKERS);
    }

    /** The worst case for a producer: the broker is elected as soon as it is in sync, although it still holds its clients. */
    @Test
    void aReturningLeaderPausesAProducerWithoutAnError() throws IOException {
        TopicPartition orders = cluster.topics().create("orders", List.of(3, 1, 2), "min.insync.replicas=2");
        CheckedVersion serving = first;
        try (PacedProducer producer = new PacedProducer(cluster, List.of(orders))) {
            for (int round = 0; round < 4; round++) {
                boolean missesRollout = round % 2 == 1;
                cluster.stop(3);
                if (missesRollout) {
                    serving = CheckedVersion.write(directory, 10 + round);
                    run(serving.rollout() + " --skip 3");
                }
                producer.takeLongestPauseMs();
                CompletableFuture<Long> electedNs = Background.supply(() -> electAtOnce(orders));
                CompletableFuture<Long> openNs = Background.supply(() -> {
                    Utils.closeQuietly(Requests.greeted(cluster.spec(3).port()), "client");
                    return System.nanoTime();
                });
                serving.assertFirstOn(cluster, 3);
                long heldMs = Math.max(0, Waits.get(openNs) - Waits.get(electedNs)) / 1_000_000;
                System.out.printf(
                        "returning leader: missedRollout=%s ledWhileWaitingMs=%d longestPauseMs=%d%n",
                        missesRollout, heldMs, producer.takeLongestPauseMs());
            }
        }
    }

    private long electAtOnce(TopicPartition partition) {
        soon().pollInterval(Duration.ofMillis(20)).until(() -> {
            cluster.call(1, new ElectLeadersRequest.Builder(ElectionType.PREFERRED, List.of(partition), 5_000).build());
            return cluster.topics()
                            .statesAt(1, partition.topic())
                            .get(partition)
                            .leader()
                    == 3;
        });
        return System.nanoTime();
    }

    private void run(String command) {
        new Operator(cluster.spec(1).home()).run(command);
    }

    private void awaitOutput(int id, String command, String pattern) {
        soon().untilAsserted(
                        () -> assertThat(cluster.shell(id, command).output()).containsPattern(pattern));
    }

    private static GregorNode node(NodeSpec spec) {
        List<String> settings = new ArrayList<>(List.of("gregor.guardrails.wait.ms=600000"));
        settings.add("gregor.cluster.secret=the-secret-of-" + (spec.id() == OTHER_SECRET ? "another" : "this-test"));
        if (spec.id() == WANTS_SIGNATURES) {
            settings.add("gregor.plugin.truststore.location="
                    + TestStores.trustPkcs12(spec.home().resolveSibling("signers.p12"), TestCertificates.authority()));
            settings.add("gregor.plugin.truststore.password=" + TestKey.PASSWORD);
        }
        return new GregorNode(spec.with(settings));
    }
}
