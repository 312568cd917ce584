package io.gregor.itest.replication;

import static io.gregor.itest.cluster.Waits.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.GregorProcess;
import io.gregor.itest.GregorProcess.Finished;
import io.gregor.itest.SharedCluster;
import io.gregor.itest.cluster.Cluster;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/** One step of a rolling restart, as a supervisor takes it. */
public abstract class DrainCases {
    private final Cluster cluster = SharedCluster.borrow();

    @Test
    void aDrainCostsClientsNothingAndTheBrokerIsReadyOnceItIsInSync() {
        TopicPartition partition = cluster.topics().create("drained", List.of(1, 2, 3), "min.insync.replicas=2");
        try (SteadyTraffic traffic = new SteadyTraffic(cluster, List.of(partition))) {
            traffic.awaitProgress();

            Finished drain = gregor(1, "drain");

            assertThat(drain.status()).as(drain.output()).isZero();
            assertThat(drain.output())
                    .containsSubsequence("no longer ready", "leaders moved", "listener=PLAINTEXT drained=", "stopped");
            soon().until(() -> !cluster.isAlive(1));
            traffic.awaitProgress();

            cluster.restart(1);

            assertThat(gregor(1, "status", "--wait").status()).isZero();
            soon().until(() -> cluster.topics().state(partition).isr().contains(1));
            traffic.assertIntact();
        }
    }

    @Test
    void aDryRunCountsWhatWouldBeLost() {
        cluster.topics().create("alone", List.of(2));
        cluster.topics().create("tight", List.of(3, 2), "min.insync.replicas=2");

        soon().untilAsserted(() ->
                assertThat(cluster.shell(2, "node:drain --dry-run").output()).contains("goOffline=1 goUnderMinIsr=1"));
        assertThat(cluster.shell(2, "node:status").output()).startsWith("ready");
    }

    @Test
    void aControllerWithoutABrokerIsReady() {
        assertThat(cluster.shell(Cluster.CONTROLLER, "node:status").output()).startsWith("ready");
    }

    private Finished gregor(int id, String command, String... options) {
        Path home = cluster.spec(id).home();
        return GregorProcess.gregor(
                home,
                Stream.concat(Stream.of(command, "--home=" + home), Stream.of(options))
                        .toArray(String[]::new));
    }
}
