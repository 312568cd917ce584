package io.gregor.testkit.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class ReplicaComparisonTest {
    private static final TopicPartition PARTITION = new TopicPartition("topic", 0);
    private static final Batch FIRST = new Batch(0, 1, 0, 10);
    private static final Batch SECOND = new Batch(2, 3, 0, 20);

    @Test
    void comparesEachBatchOnce() {
        ReplicaComparison comparison = withThirdReplica(FIRST, SECOND);
        comparison.assertSameUpTo(Map.of(PARTITION, 2L));

        assertThat(comparison.assertSameUpTo(Map.of(PARTITION, 4L))).isOne();
    }

    @Test
    void findsAnotherEpochContentOrOffsetOnlyBelowTheHighWatermark() {
        for (Batch other : List.of(new Batch(2, 3, 1, 20), new Batch(2, 3, 0, 21), new Batch(4, 5, 0, 20))) {
            ReplicaComparison comparison = withThirdReplica(FIRST, other);
            comparison.assertSameUpTo(Map.of(PARTITION, 2L));

            assertThatThrownBy(() -> comparison.assertSameUpTo(Map.of(PARTITION, 4L)))
                    .hasMessageStartingWith("replicas differ");
        }
    }

    @Test
    void findsAHighWatermarkThatGoesBack() {
        ReplicaComparison comparison = withThirdReplica(FIRST, SECOND);
        comparison.assertSameUpTo(Map.of(PARTITION, 4L));

        assertThatThrownBy(() -> comparison.assertSameUpTo(Map.of(PARTITION, 2L)))
                .hasMessageContaining("high watermark");
    }

    @Test
    void findsAGapThatAllReplicasHave() {
        ReplicaComparison comparison = new ReplicaComparison(List.of(replica(SECOND), replica(SECOND)));

        assertThatThrownBy(() -> comparison.assertSame(PARTITION, 0, 4)).hasMessageContaining("offset=0");
    }

    @Test
    void findsALastBatchThatIsStoredTwice() {
        assertThatThrownBy(() -> withThirdReplica(FIRST, SECOND, SECOND).assertSame(PARTITION, 0, 4))
                .hasMessageContaining("twice");
    }

    @Test
    void beginsInsideABatch() {
        assertThat(withThirdReplica(FIRST, SECOND).assertSame(PARTITION, 1, 4)).isEqualTo(2);
    }

    private static ReplicaComparison withThirdReplica(Batch... batches) {
        return new ReplicaComparison(List.of(replica(FIRST, SECOND), replica(FIRST, SECOND), replica(batches)));
    }

    private static Replica replica(Batch... batches) {
        return (partition, from, to) ->
                Stream.of(batches).filter(batch -> batch.lastOffset() >= from && batch.baseOffset() < to);
    }
}
