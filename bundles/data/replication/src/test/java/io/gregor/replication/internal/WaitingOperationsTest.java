package io.gregor.replication.internal;

import static io.gregor.replication.internal.MetadataRecords.change;
import static io.gregor.replication.internal.TestBroker.from;
import static io.gregor.replication.internal.TestRecords.idempotent;
import static io.gregor.replication.internal.TestRecords.records;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gregor.internal.replication.Replicas.PartitionFetch;
import io.gregor.internal.replication.Replicas.PartitionRecords;
import io.gregor.replication.internal.partition.Purgatories;
import java.lang.management.ManagementFactory;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.ProduceResponse.PartitionResponse;
import org.apache.kafka.server.storage.log.FetchIsolation;
import org.apache.kafka.server.storage.log.FetchParams;
import org.junit.jupiter.api.Test;

/** What appends, and operations that wait or have waited, cost on the heap. */
class WaitingOperationsTest extends ReplicaManagerFixture {
    private static final long LONG_MS = Duration.ofDays(20).toMillis();
    private static final Duration LIMIT = Duration.ofMinutes(1);

    private long nextId;

    @Test
    void aProduceThatWaitsForAFollowerDropsItsRecords() {
        MemoryRecords records = records("a");
        WeakReference<?> bytes = new WeakReference<>(records.buffer().array());

        CompletableFuture<List<PartitionResponse>> produced = broker.produceLater(ALL, LONG_MS, SHARED, records);
        records = null;

        awaitCollected(bytes);
        assertThat(produced).isNotDone();
        broker.apply(change(SHARED).setIsr(List.of(1)));
        assertThat(produced).isCompletedWithValueMatching(all -> all.get(0).error == Errors.NONE);
    }

    @Test
    void completedFetchesLeaveTheWatchListOfAnIdlePartition() {
        for (int offset = 0; offset < 2500; offset++) {
            var fetched = broker.fetchLater(LONG_MS, 1, from(ALONE, offset), from(SHARED, 0));
            broker.produce(ONE, ALONE, records("a"));
            assertThat(fetched).isCompleted();
        }

        await().atMost(LIMIT).until(() -> purgatories().fetches().watched() <= 1200);
    }

    @Test
    void aCompletedFetchDropsItsResponseBeforeItIsPurged() {
        var fetched = broker.fetchLater(LONG_MS, 1, from(ALONE, 0), from(SHARED, 0));
        WeakReference<?> response = new WeakReference<>(fetched);

        broker.produce(ONE, ALONE, records("a"));
        fetched = null;

        awaitCollected(response);
        assertThat(purgatories().fetches().watched()).isOne();
    }

    @Test
    void completedProducesLeaveTheWatchListOfAnIdlePartition() {
        for (int offset = 1; offset <= 2500; offset++) {
            var produced = broker.produceLater(
                    ALL,
                    LONG_MS,
                    List.of(new PartitionRecords(SHARED, records("a")), new PartitionRecords(FOLLOWED, records("b"))));
            broker.follow(2, -1, SHARED, offset);
            assertThat(produced).isCompleted();
        }

        await().atMost(LIMIT).until(() -> purgatories().produces().watched() <= 1200);
    }

    @Test
    void completedDeletionsLeaveTheWatchListOfAnIdlePartition() {
        broker.apply(MetadataRecords.broker(2, 1));
        for (int offset = 1; offset <= 20; offset++) {
            broker.produce(ONE, SHARED, records("a"));
            broker.follow(2, -1, SHARED, offset);
            CompletableFuture<Object> deleted = new CompletableFuture<>();
            broker.replicas.deleteRecords(
                    LONG_MS,
                    Map.of(SHARED.topicPartition(), (long) offset, ALONE.topicPartition(), 0L),
                    false,
                    deleted::complete);
            assertThat(deleted).isNotDone();
            followFrom(offset);
            assertThat(deleted).isCompleted();
        }

        await().atMost(LIMIT).until(() -> purgatories().deletions().watched() <= 4);
    }

    @Test
    void anUnknownProducerCostsNoCopyOfTheKnownOnes() {
        long amongFew = allocatedByUnknownProducers();
        for (int id = 0; id < 5_000; id++) {
            broker.produce(ONE, ALONE, idempotent(id, 0, "a"));
        }

        assertThat(allocatedByUnknownProducers()).isLessThan(2 * amongFew);
    }

    private long allocatedByUnknownProducers() {
        var threads = (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = 0;
        for (int i = 0; i < 100; i++) {
            before = i == 10 ? threads.getCurrentThreadAllocatedBytes() : before;
            assertThat(broker.produceError(ONE, ALONE, idempotent(1_000_000 + nextId++, 7, "a")))
                    .isEqualTo(Errors.NOT_ENOUGH_REPLICAS);
        }
        return threads.getCurrentThreadAllocatedBytes() - before;
    }

    /** Fetches as a follower whose log starts and ends at this offset. */
    private void followFrom(long offset) {
        var position = new FetchRequest.PartitionData(SHARED.topicId(), offset, offset, 1000, Optional.of(5));
        broker.replicas.fetch(
                new FetchParams(2, -1, 0, 1, 1000, FetchIsolation.LOG_END, Optional.empty()),
                List.of(new PartitionFetch(SHARED, position)),
                read -> {});
    }

    private Purgatories purgatories() {
        return broker.partition(ALONE).broker().purgatories();
    }

    private static void awaitCollected(WeakReference<?> reference) {
        await().atMost(LIMIT).until(() -> {
            System.gc();
            return reference.refersTo(null);
        });
    }
}
