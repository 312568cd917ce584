package io.gregor.itest.replication;

import static io.gregor.itest.cluster.Waits.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.GregorProcess;
import io.gregor.itest.SharedCluster;
import io.gregor.itest.cluster.Cluster;
import java.util.Collections;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/** What the shell of each broker says about replicas that are out of sync or moving. */
public class ReplicaShellCases {
    private final Cluster cluster = SharedCluster.borrow();

    @Test
    void everyBrokerNamesTheFencedFollowerUntilItIsBack() {
        TopicPartition loose = cluster.topics().create("listed-loose", List.of(1, 2, 3), "min.insync.replicas=2");
        cluster.topics().create("listed-strict", List.of(1, 3), "min.insync.replicas=2");
        cluster.topics().create("listed-alone", List.of(3));
        cluster.clients().write(loose, List.of("a", "b"));

        cluster.pause(3);
        cluster.awaitFenced(3);
        cluster.clients().write(loose, List.of("c", "d", "e"));

        for (int broker : List.of(1, 2)) {
            String lag = broker == 1 ? "3" : "\\?";
            soon().untilAsserted(() -> assertThat(shell(broker, "replica:list --problems topic~listed"))
                    .containsPattern("listed-alone 0 offline - 3 - 1 3 \\? \\w+ fenced")
                    .containsPattern("listed-loose 0 under-replicated 1 1,2,3 1,2 2 3 " + lag + " \\w+ fenced")
                    .contains("listed-strict 0 under-min-isr 1 1,3 1 2 3", "broker 3, 3 replicas: fenced"));
        }
        cluster.resume(3);
        soon().untilAsserted(() -> assertThat(shell(2, "replica:show listed-loose-0"))
                .contains("listed-loose-0: ok", "1 rack-1 leader 5 0", "3 rack-3 in-sync 5 0"));
    }

    @Test
    void everyBrokerShowsTheProgressOfAThrottledReassignment() {
        TopicPartition moved = cluster.topics().create("drawn", List.of(1), "leader.replication.throttled.replicas=*");
        cluster.clients().write(moved, Collections.nCopies(1_000, "x".repeat(10_000)));
        cluster.topics().setOnBrokers("leader.replication.throttled.rate=20000");

        cluster.topics().reassign(moved, List.of(2));

        String row = "drawn 0 1 2 2 \\[#*\\.+] [1-9]\\d?% 10\\.1 MB [\\d.]+ kB/s \\d\\w+ throttled";
        soon().untilAsserted(() -> assertThat(shell(1, "reassignment:list"))
                .containsPattern(row + "\n")
                .contains("leader.replication.throttled.rate=20000"));
        for (int broker : List.of(2, 3)) {
            soon().untilAsserted(() -> assertThat(shell(broker, "reassignment:list"))
                    .containsPattern(row + "\\?")
                    .contains("run this command on broker 1"));
        }
        cluster.topics().setOnBrokers("leader.replication.throttled.rate=1000000000");
        cluster.topics().awaitReplicas(moved, List.of(2));
        assertThat(shell(3, "reassignment:list")).startsWith("no reassignment is in progress");
    }

    @Test
    void controllerRefersToABroker() {
        GregorProcess.Finished refused = cluster.shell(Cluster.CONTROLLER, "replica:list");

        assertThat(refused.status()).isOne();
        assertThat(refused.output()).contains("run the command on a broker");
    }

    private String shell(int broker, String command) {
        GregorProcess.Finished finished = cluster.shell(broker, command);
        if (finished.status() != 0) {
            throw new IllegalStateException(command + " failed: " + finished.output());
        }
        return finished.output().replaceAll(" +", " ");
    }
}
