package io.gregor.replication.internal;

import static io.gregor.replication.internal.MetadataRecords.change;
import static io.gregor.replication.internal.MetadataRecords.partition;
import static io.gregor.replication.internal.TestBroker.from;
import static io.gregor.replication.internal.TestRecords.START_MS;
import static io.gregor.replication.internal.TestRecords.records;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.internal.replication.Replicas.FoundOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.FencedLeaderEpochException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.server.partition.PartitionListener;
import org.apache.kafka.server.storage.log.FetchIsolation;
import org.junit.jupiter.api.Test;

class ReplicaManagerTest extends ReplicaManagerFixture {
    @Test
    void fencesClientsWithAnotherLeaderEpoch() {
        assertThat(broker.fetch(from(ALONE, 0, Optional.of(4))).error).isEqualTo(Errors.FENCED_LEADER_EPOCH);
        assertThat(broker.fetch(from(ALONE, 0, Optional.of(6))).error).isEqualTo(Errors.UNKNOWN_LEADER_EPOCH);
        assertThat(broker.fetch(from(ALONE, 0, Optional.of(5))).error).isEqualTo(Errors.NONE);
        assertThatThrownBy(() -> offset(ALONE, ListOffsetsRequest.LATEST_TIMESTAMP, 4))
                .isInstanceOf(FencedLeaderEpochException.class);
    }

    @Test
    void refusesAnotherTopicId() {
        TopicIdPartition other = new TopicIdPartition(Uuid.randomUuid(), ALONE.topicPartition());

        assertThat(broker.produceError(ONE, other, records("a"))).isEqualTo(Errors.UNKNOWN_TOPIC_ID);
        assertThat(broker.fetch(from(other, 0)).error).isEqualTo(Errors.INCONSISTENT_TOPIC_ID);
    }

    @Test
    void findsOffsetsByTimestampAndTheEnds() {
        broker.produce(ONE, ALONE, records("a", "b", "c"));

        assertThat(offset(ALONE, ListOffsetsRequest.EARLIEST_TIMESTAMP, -1).offset())
                .isZero();
        assertThat(offset(ALONE, ListOffsetsRequest.LATEST_TIMESTAMP, -1).offset())
                .isEqualTo(3);
        assertThat(offset(ALONE, ListOffsetsRequest.MAX_TIMESTAMP, -1)).isEqualTo(new FoundOffset(2, START_MS + 2, 5));
        assertThat(offset(ALONE, START_MS + 1, -1)).isEqualTo(new FoundOffset(1, START_MS + 1, 5));
        assertThat(offset(ALONE, START_MS + 5, -1)).isEqualTo(new FoundOffset(-1, -1, -1));
    }

    @Test
    void consumerFindsNoOffsetThatIsNotReplicated() {
        broker.produce(ONE, SHARED, records("a"));

        assertThat(offset(SHARED, START_MS, -1).offset()).isEqualTo(-1);
        assertThat(offset(SHARED, ListOffsetsRequest.LATEST_TIMESTAMP, -1).offset())
                .isZero();
    }

    private FoundOffset offset(TopicIdPartition partition, long timestamp, int leaderEpoch) {
        return broker.replicas.offsetForTimestamp(
                partition.topicPartition(), timestamp, FetchIsolation.HIGH_WATERMARK, leaderEpoch, true);
    }

    @Test
    void findsTheEndOffsetOfAnEpoch() {
        broker.produce(ONE, ALONE, records("a", "b"));
        broker.apply(change(ALONE).setLeader(1));
        broker.produce(ONE, ALONE, records("c"));

        assertThat(broker.replicas.endOfEpoch(ALONE.topicPartition(), -1, 5).endOffset())
                .isEqualTo(2);
        assertThat(broker.replicas.endOfEpoch(ALONE.topicPartition(), -1, 6).endOffset())
                .isEqualTo(3);
        assertThat(broker.replicas
                        .endOfEpoch(new TopicPartition("none", 0), -1, 6)
                        .errorCode())
                .isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION.code());
    }

    @Test
    void listenersReceiveHighWatermarks() {
        List<Long> marks = new ArrayList<>();
        broker.replicas.watch(ALONE.topicPartition(), new PartitionListener() {
            @Override
            public void onHighWatermarkUpdated(TopicPartition partition, long offset) {
                marks.add(offset);
            }
        });

        broker.produce(ONE, ALONE, records("a"));
        broker.produce(ONE, ALONE, records("b", "c"));

        assertThat(marks).containsExactly(1L, 3L);
    }
}
