package io.gregor.itest.longrun;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.GregorProcess;
import io.gregor.itest.cluster.Cluster;
import io.gregor.itest.cluster.NodeSpec;
import io.gregor.itest.cluster.Waits;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.ElectionType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Owned by the test thread. Restarts three nodes, each both broker and controller, one after the other under
 * {@link DefaultClients}. Runs only with a number of passes, such as {@code -Dgregor.it.roll.passes=3}.
 */
@EnabledIfSystemProperty(named = RollingRestartIT.PASSES, matches = ".*")
class RollingRestartIT {
    static final String PASSES = "gregor.it.roll.passes";

    /** Kafka's JVM ends with 128 + SIGTERM after a clean shutdown. */
    private static final List<Integer> CLEAN_EXIT = List.of(0, 143);

    private final RunOptions options = RunOptions.read(PASSES, Cluster.BROKERS);
    private final Random random = new Random(options.seed());
    private final Map<Integer, String> voters =
            Cluster.BROKERS.stream().collect(Collectors.toMap(id -> id, id -> "127.0.0.1:" + GregorProcess.freePort()));

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @Test
    void noErrorReachesAnApplication() throws Exception {
        DefaultClients.assertInstalled();
        System.out.println("rolling restart: " + options + " directory=" + directory);
        try (Cluster cluster = new Cluster(directory, spec -> options.node(combined(spec)))) {
            cluster.add(1, 2, 3);
            DefaultClients.LIBRARIES.forEach(topic -> cluster.topics().create(topic, 3, "min.insync.replicas=2"));
            try (DefaultClients clients = new DefaultClients(cluster.bootstrap(), directory)) {
                clients.start();
                clients.awaitProgress();
                IntStream.rangeClosed(1, options.repetitions()).forEach(pass -> roll(cluster, clients, pass));
                assertThat(clients.tallies()).allSatisfy(tally -> {
                    assertThat(clients.lost(tally).stream()).as("lost records").isEmpty();
                    assertThat(tally.errors()).as("errors").isEmpty();
                });
                System.out.println("PASSED: " + options + " lost=0 " + clients.tallies());
            }
        } catch (RuntimeException | AssertionError failure) {
            System.out.println("FAILED: " + options + " directory=" + directory + " " + failure);
            throw failure;
        }
    }

    private void roll(Cluster cluster, DefaultClients clients, int pass) {
        List<Integer> order = new ArrayList<>(Cluster.BROKERS);
        Collections.shuffle(order, random);
        for (int node : order) {
            long startNs = System.nanoTime();
            assertThat(cluster.stop(node)).as("exit status of node=%d", node).isIn(CLEAN_EXIT);
            long stoppedNs = System.nanoTime();
            cluster.restart(node);
            cluster.topics().awaitFullIsr();
            // Gives the node its partitions back, so that each stop moves leaders and coordinators.
            Waits.get(cluster.admin().electLeaders(ElectionType.PREFERRED, null).partitions());
            clients.awaitProgress();
            System.out.printf(
                    Locale.ROOT,
                    "pass %d/%d: restarted=%d stopSeconds=%.1f seconds=%.1f %s%n",
                    pass,
                    options.repetitions(),
                    node,
                    (stoppedNs - startNs) / 1e9,
                    (System.nanoTime() - startNs) / 1e9,
                    clients.tallies());
        }
    }

    private NodeSpec combined(NodeSpec broker) {
        String quorum =
                Cluster.BROKERS.stream().map(id -> id + "@" + voters.get(id)).collect(Collectors.joining(","));
        return broker.with(List.of(
                "process.roles=broker,controller",
                "controller.quorum.voters=" + quorum,
                "listeners=PLAINTEXT://127.0.0.1:" + broker.port() + ",CONTROLLER://" + voters.get(broker.id()),
                "inter.broker.listener.name=PLAINTEXT"));
    }
}
