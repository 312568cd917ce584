package io.gregor.replication.internal;

import static io.gregor.replication.internal.MetadataRecords.change;
import static io.gregor.replication.internal.MetadataRecords.noTopic;
import static io.gregor.replication.internal.TestBroker.from;
import static io.gregor.replication.internal.TestRecords.records;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.junit.jupiter.api.Test;

class RecordDeleterTest extends ReplicaManagerFixture {
    @Test
    void deletesRecordsBeforeAnOffset() {
        broker.produce(ONE, ALONE, records("a", "b", "c"));

        assertThat(broker.replicas.deleteRecordsBefore(ALONE.topicPartition(), 2, false))
                .isCompleted();

        assertThat(broker.fetch(from(ALONE, 1)).error).isEqualTo(Errors.OFFSET_OUT_OF_RANGE);
        assertThat(broker.fetch(from(ALONE, 2)).logStartOffset).isEqualTo(2);
    }

    @Test
    void deletionIsRefusedWhereRecordsAreOnlyCompacted() {
        broker.replicas
                .log(ALONE.topicPartition())
                .orElseThrow()
                .updateConfig(new LogConfig(Map.of("cleanup.policy", "compact")));

        assertThat(broker.replicas.deleteRecordsBefore(ALONE.topicPartition(), 0, false))
                .failsWithin(Duration.ZERO)
                .withThrowableOfType(ExecutionException.class)
                .withCauseInstanceOf(PolicyViolationException.class);
    }

    @Test
    void delayedDeletionEndsWhenTheLeaderResigns() {
        CompletableFuture<Void> deleted = delayedDeletion();

        broker.apply(change(SHARED).setLeader(2));

        assertThat(deleted.handle((done, fault) -> Errors.forException(fault)))
                .isCompletedWithValue(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    @Test
    void delayedDeletionEndsWhenTheTopicIsDeleted() {
        CompletableFuture<Void> deleted = delayedDeletion();

        broker.apply(noTopic(SHARED));

        assertThat(deleted.handle((done, fault) -> Errors.forException(fault)))
                .isCompletedWithValue(Errors.UNKNOWN_TOPIC_OR_PARTITION);
    }

    @Test
    void delayedDeletionEndsWhenTheDirectoryFails() {
        CompletableFuture<Void> deleted = delayedDeletion();

        broker.failDirectory(broker.log(SHARED).parentDir().endsWith("0") ? 0 : 1);

        assertThat(deleted.handle((done, fault) -> Errors.forException(fault)))
                .isCompletedWithValue(Errors.KAFKA_STORAGE_ERROR);
    }

    private CompletableFuture<Void> delayedDeletion() {
        broker.apply(MetadataRecords.broker(2, 21));
        broker.produce(ONE, SHARED, records("a"));
        broker.follow(2, 21, SHARED, 1);
        CompletableFuture<Void> deleted = broker.replicas.deleteRecordsBefore(SHARED.topicPartition(), 1, false);
        assertThat(deleted).isNotDone();
        return deleted;
    }
}
