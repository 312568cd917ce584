package io.gregor.itest.longrun;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.LongRun;
import io.gregor.itest.cluster.Cluster;
import io.gregor.itest.cluster.Waits;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.ElectionType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Kills a node under three client libraries with default settings, and prints their pauses. Every second is the active controller. */
@LongRun(property = PausesAtAKillIT.KILLS, inGroup = "2")
class PausesAtAKillIT {
    static final String KILLS = "gregor.it.pause.kills";

    private final RunOptions options = RunOptions.read(KILLS, Cluster.BROKERS);

    @Test
    void noAcknowledgedRecordIsLost(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        DefaultClients.assertInstalled();
        try (Cluster cluster = new Cluster(directory, Cluster.BROKERS, options::node)) {
            cluster.start();
            DefaultClients.LIBRARIES.forEach(topic -> cluster.topics().create(topic, 3, "min.insync.replicas=2"));
            try (DefaultClients clients = new DefaultClients(cluster.bootstrap(), directory)) {
                clients.start();
                IntStream.range(0, options.repetitions()).forEach(kill -> kill(cluster, clients, kill % 2 == 1));
            }
        }
    }

    private void kill(Cluster cluster, DefaultClients clients, boolean isController) {
        cluster.restore();
        cluster.topics().awaitFullIsr();
        Waits.get(cluster.admin().electLeaders(ElectionType.PREFERRED, null).partitions());
        clients.awaitProgress();
        int controller =
                Waits.get(cluster.admin().describeMetadataQuorum().quorumInfo()).leaderId();
        int node = isController ? controller : controller % 3 + 1;

        List<ClientReport> reports = clients.during(() -> {
            cluster.kill(node);
            cluster.awaitFenced(node);
        });

        System.out.println(
                "killed: program=" + options.programs().get(node) + " controller=" + isController + " " + reports);
        assertThat(reports).extracting(ClientReport::lost).containsOnly(0);
    }
}
