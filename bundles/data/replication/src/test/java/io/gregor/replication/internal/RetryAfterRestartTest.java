package io.gregor.replication.internal;

import static io.gregor.replication.internal.MetadataRecords.change;
import static io.gregor.replication.internal.TestBroker.from;
import static io.gregor.replication.internal.TestRecords.idempotent;
import static io.gregor.replication.internal.TestRecords.records;
import static io.gregor.replication.internal.TestRecords.values;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.replication.Replicas.PartitionRecords;
import java.io.RandomAccessFile;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.ProduceResponse.PartitionResponse;
import org.junit.jupiter.api.Test;

/** A restart leaves a log with only the last batch of each producer in memory. Owned by the test's thread. */
class RetryAfterRestartTest extends ReplicaManagerFixture {
    @Test
    void eachOfTheLastFiveBatchesGetsItsOffsetAgain() throws Exception {
        for (int batch = 0; batch < 6; batch++) {
            broker.produce(ALL, ALONE, idempotent(9, 2 * batch, "a", "b"));
            broker.produce(ALL, ALONE, idempotent(8, 2 * batch, "c", "d"));
        }
        assertRetryIsRefused(idempotent(9, 0, "a", "b"));
        restart();

        for (int batch = 1; batch < 6; batch++) {
            assertRetryGets(idempotent(9, 2 * batch, "a", "b"), 4 * batch);
        }
        assertThat(broker.produce(ALL, ALONE, idempotent(9, 12, "e")).get(0).baseOffset)
                .isEqualTo(24);
    }

    @Test
    void findsABatchInAnEarlierSegmentAndBehindManyOthers() throws Exception {
        broker.produce(ALL, ALONE, records("first"));
        broker.produce(ALL, ALONE, idempotent(9, 0, "a"));
        for (int segment = 0; segment < 3; segment++) {
            appendOthers(300);
            broker.fillSegment(ALONE, "last");
        }
        broker.produce(ALL, ALONE, idempotent(9, 1, "b"));
        restart();

        assertRetryGets(idempotent(9, 0, "a"), 1);
    }

    @Test
    void findsABatchBeforeTheSequencesBeganAgain() throws Exception {
        broker.produce(ALL, ALONE, idempotent(9, Integer.MAX_VALUE, "a")); // an unknown producer must come twice
        broker.produce(ALL, ALONE, idempotent(9, Integer.MAX_VALUE, "a"));
        broker.produce(ALL, ALONE, idempotent(9, 0, "b"));
        restart();

        assertRetryGets(idempotent(9, Integer.MAX_VALUE, "a"), 0);
    }

    @Test
    void aRetryThatAFilterHasThinnedIsNotStoredAgain() throws Exception {
        broker.produce(ALL, ALONE, idempotent(9, 0, "a"));
        broker.produce(ALL, ALONE, idempotent(9, 1, "b"));
        restart();

        PartitionRecords retry = new PartitionRecords(ALONE, idempotent(9, 0, "a")).withGaps();

        assertThat(broker.produceLater(ALL, 100, List.of(retry)).join().get(0).error)
                .isEqualTo(Errors.NONE);
        assertThat(values(broker.fetch(from(ALONE, 0)))).containsExactly("a", "b");
    }

    @Test
    void aRetryWaitsForTheFollowers() throws Exception {
        broker.produce(ONE, SHARED, idempotent(9, 0, "a"));
        broker.produce(ONE, SHARED, idempotent(9, 1, "b"));
        restart();

        CompletableFuture<List<PartitionResponse>> retried =
                broker.produceLater(ALL, 60_000, SHARED, idempotent(9, 0, "a"));
        assertThat(retried).isNotDone();
        broker.apply(change(SHARED).setIsr(List.of(1)));

        assertThat(retried).isCompletedWithValueMatching(all -> all.get(0).error == Errors.NONE);
    }

    @Test
    void aBatchWithOtherSequencesIsNoRetry() throws Exception {
        broker.produce(ALL, ALONE, idempotent(9, 0, "a", "b"));
        broker.produce(ALL, ALONE, idempotent(9, 2, "c"));
        restart();

        assertRetryIsRefused(idempotent(9, 0, "a"));
        assertRetryIsRefused(idempotent(9, 1, "b"));
        assertRetryIsRefused(idempotent(9, 4, "e"));
    }

    @Test
    void aBatchOfAnEarlierEpochDoesNotStandForTheRetry() throws Exception {
        broker.produce(ALL, ALONE, idempotent(9, 0, "a"));
        broker.produce(ALL, ALONE, idempotent(9, 1, "b"));
        broker.produce(ALL, ALONE, inSecondEpoch(0, 2));
        broker.produce(ALL, ALONE, inSecondEpoch(2, 1));
        restart();

        assertRetryIsRefused(inSecondEpoch(1, 1));
        assertRetryGets(inSecondEpoch(0, 2), 2);
    }

    @Test
    void theSearchEndsAfterTenThousandBatches() throws Exception {
        broker.produce(ALL, ALONE, idempotent(9, 0, "a"));
        appendOthers(1_000);
        broker.produce(ALL, ALONE, idempotent(9, 1, "b"));
        appendOthers(9_500);
        broker.produce(ALL, ALONE, idempotent(9, 2, "c"));
        restart();

        assertRetryGets(idempotent(9, 1, "b"), 1_001);
        assertRetryIsRefused(idempotent(9, 0, "a"));
    }

    @Test
    void aDamagedLogMakesTheProducerRetryUnchanged() throws Exception {
        broker.produce(ALL, ALONE, records("first"));
        int position = broker.log(ALONE).activeSegment().size();
        broker.produce(ALL, ALONE, idempotent(9, 0, "a"));
        broker.produce(ALL, ALONE, idempotent(9, 1, "b"));
        restart();
        try (RandomAccessFile segment =
                new RandomAccessFile(broker.log(ALONE).activeSegment().log().file(), "rw")) {
            segment.seek(position + Records.SIZE_OFFSET);
            segment.writeInt(1);
        }

        assertThat(broker.produceError(ALL, ALONE, idempotent(9, 0, "a"))).isEqualTo(Errors.KAFKA_STORAGE_ERROR);
    }

    private void restart() throws Exception {
        stop();
        start();
    }

    private void appendOthers(int batches) {
        for (int i = 0; i < batches; i++) {
            broker.produce(ONE, ALONE, records("other"));
        }
    }

    private static MemoryRecords inSecondEpoch(int firstSequence, int count) {
        SimpleRecord[] records = new SimpleRecord[count];
        Arrays.fill(records, new SimpleRecord(System.currentTimeMillis(), new byte[1]));
        return MemoryRecords.withIdempotentRecords(Compression.NONE, 9, (short) 1, firstSequence, records);
    }

    private void assertRetryGets(MemoryRecords retry, int offset) {
        long end = broker.log(ALONE).logEndOffset();

        PartitionResponse response = broker.produce(ALL, ALONE, retry).get(0);

        assertThat(response.error).isEqualTo(Errors.NONE);
        assertThat(response.baseOffset).isEqualTo(offset);
        assertThat(broker.log(ALONE).logEndOffset()).isEqualTo(end);
    }

    private void assertRetryIsRefused(MemoryRecords retry) {
        assertThat(broker.produceError(ALL, ALONE, retry)).isEqualTo(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);
    }
}
