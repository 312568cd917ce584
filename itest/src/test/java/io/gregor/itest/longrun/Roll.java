package io.gregor.itest.longrun;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.cluster.Cluster;
import io.gregor.itest.cluster.Waits;
import java.util.List;
import java.util.Locale;
import org.apache.kafka.common.ElectionType;

/** Owned by the test thread. Restarts one node at a time under load, as an operator does. */
record Roll(Cluster cluster, DefaultClients clients) {
    /** Kafka's JVM ends with 128 + SIGTERM after a clean shutdown. */
    private static final List<Integer> CLEAN_EXIT = List.of(0, 143);

    /** Returns when the node is in sync and all clients have made progress. Prints a line that begins with the step. */
    void restart(String step, int node) {
        long startNs = System.nanoTime();
        assertThat(cluster.stop(node)).as("exit status of node=%d", node).isIn(CLEAN_EXIT);
        long stoppedNs = System.nanoTime();
        cluster.restart(node);
        long startedNs = System.nanoTime();
        cluster.topics().awaitFullIsr();
        // Gives the node its partitions back, so that each stop moves leaders and coordinators.
        Waits.get(cluster.admin().electLeaders(ElectionType.PREFERRED, null).partitions());
        clients.awaitProgress();
        System.out.printf(
                Locale.ROOT,
                "%s: restarted=%d stopSeconds=%.1f startSeconds=%.1f seconds=%.1f %s%n",
                step,
                node,
                (stoppedNs - startNs) / 1e9,
                (startedNs - stoppedNs) / 1e9,
                (System.nanoTime() - startNs) / 1e9,
                clients.tallies());
    }

    /** Checks that no acknowledged record is lost, and that no error has reached an application. */
    void assertUnharmed() {
        assertThat(clients.tallies()).allSatisfy(tally -> {
            assertThat(clients.lost(tally).stream()).as("lost records").isEmpty();
            assertThat(tally.errors()).as("errors").isEmpty();
        });
    }
}
