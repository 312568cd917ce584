package io.gregor.replication.internal;

import static io.gregor.replication.internal.MetadataRecords.change;
import static io.gregor.replication.internal.MetadataRecords.partition;
import static io.gregor.replication.internal.TestBroker.from;
import static io.gregor.replication.internal.TestRecords.records;
import static io.gregor.replication.internal.TestRecords.values;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gregor.internal.quota.ReplicationQuotas;
import io.gregor.testing.Fake;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.server.quota.ReplicaQuota;
import org.apache.kafka.server.storage.log.FetchPartitionData;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LeaderThrottleTest extends LeaderFixture {
    private boolean isExceeded = true;
    private long recordedBytes;

    @BeforeEach
    void throttleTheFirstPartition() {
        ReplicaQuota quota = new ReplicaQuota() {
            @Override
            public void record(long bytes) {
                recordedBytes += bytes;
            }

            @Override
            public boolean isThrottled(TopicPartition partition) {
                return partition.equals(FIRST.topicPartition());
            }

            @Override
            public boolean isQuotaExceeded() {
                return isExceeded;
            }
        };
        ReplicaQuota unused = Fake.of(ReplicaQuota.class, Map.of());
        broker.quotas = new ReplicationQuotas(quota, unused, unused);
        setIsr(1, 2);
        append("a");
        broker.follow(2, BROKER_EPOCH, FIRST, 1);
    }

    @Test
    void followerOutsideTheIsrGetsNoRecordsAboveTheRate() {
        FetchPartitionData read = follow(3, 0);

        assertThat(read.error).isEqualTo(Errors.NONE);
        assertThat(values(read)).isEmpty();
        assertThat(recordedBytes).isZero();
        assertThat(broker.partition(FIRST).replicas().lastThrottledMs(3)).isPositive();
    }

    @Test
    void throttledRecordsDoNotEndTheWait() {
        var read = fetch(follower(3, LONG_WAIT_MS), from(FIRST, 0));
        broker.fillSegment(FIRST, "b");
        append("c");
        assertThat(read).isNotDone();

        isExceeded = false;
        append("d");

        assertThat(values(completed(read))).containsExactly("a", "b");
        assertThat(recordedBytes).isEqualTo(read.join().records.sizeInBytes());
    }

    // KAFKA-4313, KAFKA-6937
    @Test
    void memberOfTheIsrIsNotThrottledButUsesUpTheRate() {
        append("b");

        FetchPartitionData read = follow(2, 1);

        assertThat(values(read)).containsExactly("b");
        assertThat(recordedBytes).isEqualTo(read.records.sizeInBytes());
        assertThat(broker.partition(FIRST).replicas().lastThrottledMs(2)).isZero();
    }

    @Test
    void underMinIsrAFollowerAtTheHighWatermarkGetsRecordsAndJoins() {
        fallUnderMinIsr();

        assertThat(values(follow(2, 1))).containsExactly("b", "c");
        follow(2, 2);

        await().untilAsserted(() -> assertThat(proposals()).containsExactly(Set.of(1, 2)));
    }

    @Test
    void underMinIsrAFollowerBelowTheHighWatermarkIsThrottledOnlyWhenAnotherHasJoined() {
        fallUnderMinIsr();
        assertThat(values(follow(3, 0))).containsExactly("a", "b", "c");

        setIsr(1, 2);

        assertThat(values(follow(3, 0))).isEmpty();
    }

    @Test
    void underMinIsrAnAddingReplicaIsThrottledUpToTheHighWatermark() {
        fallUnderMinIsr();
        broker.apply(change(FIRST).setAddingReplicas(List.of(3)));
        assertThat(values(follow(3, 0))).isEmpty();

        assertThat(values(follow(3, 1))).containsExactly("b", "c");
    }

    @Test
    void underMinIsrConsumersGetABacklogWhileItIsCopied() {
        isExceeded = false;
        fallUnderMinIsr();
        broker.clock.skip(MAX_LAG_MS + 1);
        follow(2, 1);
        follow(2, 1);
        assertThat(broker.partition(FIRST).replicas().maximalIsr()).containsExactly(1);

        follow(2, 2);
        assertThat(broker.partition(FIRST).replicas().maximalIsr()).contains(2);
        setIsr(1, 2);

        assertThat(values(broker.fetch(from(FIRST, 0)))).containsExactly("a", "b");
        var acknowledged = appendForAll("d");
        follow(2, 3);
        assertThat(acknowledged).isNotDone();
        follow(2, 4);
        assertThat(completed(acknowledged)).isEqualTo(Errors.NONE);
    }

    /** Leaves the high watermark at 1 and the log end offset at 3. */
    private void fallUnderMinIsr() {
        broker.configure(FIRST, Map.of("min.insync.replicas", "2"));
        setIsr(1);
        append("b");
        append("c");
    }

    // KAFKA-13614
    @Test
    void consumerIsNeitherThrottledNorCounted() {
        assertThat(values(broker.fetch(from(FIRST, 0)))).containsExactly("a");
        assertThat(recordedBytes).isZero();
    }

    @Test
    void otherPartitionIsNeitherThrottledNorCounted() {
        broker.apply(change(SECOND).setIsr(List.of(1)));
        broker.produce(ONE, SECOND, records("x"));

        assertThat(values(broker.follow(3, BROKER_EPOCH, SECOND, 0))).containsExactly("x");
        assertThat(recordedBytes).isZero();
    }

    @Test
    void onlyAnAddingReplicaFetchesReassignmentBytes() {
        isExceeded = false;
        broker.apply(change(FIRST).setAddingReplicas(List.of(3)));

        assertThat(follow(3, 0).isReassignmentFetch).isTrue();
        assertThat(follow(2, 0).isReassignmentFetch).isFalse();
    }
}
