package io.gregor.itest.replication;

import static io.gregor.itest.cluster.Waits.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.SharedCluster;
import io.gregor.itest.cluster.Cluster;
import io.gregor.itest.cluster.ClusterClients;
import io.gregor.itest.cluster.ClusterTopics;
import io.gregor.itest.cluster.ReplicaLogs;
import io.gregor.itest.data.DataClients;
import java.util.List;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/** A new replica of a tiered topic copies no remote segment, and can lead afterwards. */
public class TieredReplicaCases {
    /** Two and a half segments. */
    private static final int RECORDS = 2_500;

    private static final int IN_SECOND_SEGMENT = 1_500;

    private final Cluster cluster = SharedCluster.borrow();
    private final ClusterTopics topics = cluster.topics();
    private final ClusterClients clients = cluster.clients();
    private final ReplicaLogs logs = cluster.logs();

    @Test
    void aNewReplicaStartsAtTheLeadersLocalLogStart() {
        TopicPartition partition = tieredInTwoEpochs("tiered-local");
        topics.set(partition.topic(), "local.retention.bytes=1");
        long localStart = awaitOffsetAbove(partition, OffsetSpec.earliestLocal(), IN_SECOND_SEGMENT);
        // From here on, a replica keeps all that it copies.
        topics.set(partition.topic(), "local.retention.bytes=-2");

        assertJoinsAtAndLeads(partition, localStart);
    }

    // KIP-1023
    @Test
    void aNewReplicaCanStartAfterTheLastTieredOffset() {
        topics.setOnBrokers("follower.fetch.last.tiered.offset.enable=true");
        TopicPartition partition = tieredInTwoEpochs("tiered-last");
        // The leader keeps the second segment, which is in remote storage too.
        topics.set(partition.topic(), "local.retention.bytes=1000000");
        assertThat(awaitOffsetAbove(partition, OffsetSpec.earliestLocal(), 0)).isLessThan(IN_SECOND_SEGMENT);
        long lastTiered = awaitOffsetAbove(partition, OffsetSpec.latestTiered(), IN_SECOND_SEGMENT);
        topics.set(partition.topic(), "local.retention.bytes=-2");

        assertJoinsAtAndLeads(partition, lastTiered + 1);
    }

    private TopicPartition tieredInTwoEpochs(String topic) {
        TopicPartition partition =
                topics.create(topic, List.of(1, 2), "remote.storage.enable=true", "segment.bytes=1048576");
        clients.write(partition, Values.range(0, 500));
        topics.moveLeader(partition, 2);
        clients.write(partition, Values.range(500, RECORDS));
        return partition;
    }

    private void assertJoinsAtAndLeads(TopicPartition partition, long start) {
        List<Long> producers = producers(partition);

        topics.reassign(partition, List.of(2, 3));
        topics.awaitReplicas(partition, List.of(2, 3));
        assertThat(logs.batches(3, partition).get(0).baseOffset()).isEqualTo(start);
        logs.assertSameFrom(partition, start);

        topics.moveLeader(partition, 3);
        assertThat(producers(partition))
                .as("with the producer of only remote records")
                .hasSize(2)
                .hasSameElementsAs(producers);
        clients.write(partition, Values.range(RECORDS, RECORDS + 1_000));
        awaitOffsetAbove(partition, OffsetSpec.latestTiered(), RECORDS);
        Values.assertRange(clients.read(partition), 0, RECORDS + 1_000);
    }

    private long awaitOffsetAbove(TopicPartition partition, OffsetSpec which, long limit) {
        return soon().until(() -> topics.offset(partition, which), offset -> offset > limit);
    }

    private List<Long> producers(TopicPartition partition) {
        return DataClients.activeProducers(cluster.admin(), partition).stream()
                .map(ProducerState::producerId)
                .toList();
    }
}
