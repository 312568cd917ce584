package io.gregor.share.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import org.apache.kafka.coordinator.share.PersisterStateBatchCombiner;
import org.apache.kafka.server.share.acknowledge.ShareAcknowledgementBatch;
import org.apache.kafka.server.share.persister.PersisterStateBatch;
import org.junit.jupiter.api.Test;

/** Merges the writes as the share coordinator does, which stores the result as one record. */
class StoredStateSizeTest extends RecordsInFlightFixture {
    /** A state batch has 20 bytes, and the state topic takes 1 MiB by default. */
    private static final int MAX_STORED_BATCHES = 50_000;

    private static final int STEP = 1_000;

    private PendingStateWrites writes = new PendingStateWrites(records.window(), 1);
    private List<PersisterStateBatch> stored = List.of();

    @Test
    void theStateDoesNotGrowBehindOneSlowRecord() {
        acquire("slow", 1, 0, batch(0, 0));

        for (int step = 0; step < 10; step++) {
            writes.add(finishNext(STEP));
            store();
        }

        assertThat(records.window().endOffset()).isEqualTo(10 * STEP);
        assertThat(stored.size()).isLessThanOrEqualTo(STEP + 1);
    }

    @Test
    void theNextLeaderDeliversExactlyTheUnfinishedRecords() {
        acquire("slow", 1, 0, batch(0, 0));
        acquire("fast", 100, 1, batch(1, 4), hidden(5, 5), batch(6, 9));
        writes.add(acknowledge("fast", of(1, 2, ACCEPT), of(3, 4, RELEASE), of(8, 9, REJECT)));
        store();

        for (int step = 0; step < 4; step++) {
            writes.add(finishNext(STEP));
            store();
        }

        assertThat(new InFlightWindow(0, stored))
                .hasToString("0..4009 [0-0:AVAILABLEx0, 3-4:AVAILABLEx1, 6-7:AVAILABLEx0]");
    }

    @Test
    void anAcknowledgementThatIsStillQueuedIsNotStored() {
        acquire("slow", 1, 0, batch(0, 1));
        write(finishNext(3 * STEP));
        writes = new PendingStateWrites(records.window(), 1);
        acknowledge("slow", of(1, 1, ACCEPT));

        store();

        assertThat(new InFlightWindow(0, stored)).hasToString("0..3001 [0-1:AVAILABLEx0]");
    }

    @Test
    void recordsThatAreArchivedBeforeTheirWriteAreMergedToo() {
        acquire("slow", 1, 0, batch(0, 0));
        acquire("gone", 1, 1, batch(1, 2));
        write(finishNext(3 * STEP));

        writes.add(records.release("gone", new DeliveryLimits(1, 100, false)));
        store();

        assertThat(stored).containsExactly(new PersisterStateBatch(1, 3002, ARCHIVED, Short.MAX_VALUE));
    }

    @Test
    void aStateThatHasGrownBeforeShrinksWithoutAnAcknowledgement() {
        acquire("slow", 1, 0, batch(0, 0));
        StateChange grown = finishNext(3 * STEP);
        stored = List.copyOf(grown.batches());
        write(grown);
        InFlightWindow inherited = new InFlightWindow(records.window().handOver(0), leftMs -> lock());

        writes = new PendingStateWrites(inherited, 1);
        store();

        assertThat(stored).hasSize(1);
        assertThat(writes.isDue()).isFalse();
    }

    @Test
    void aHugeBatchIsGivenOutInParts() {
        writes.add(finishNext(2 * MAX_STORED_BATCHES));
        store();

        assertThat(stored.size()).isLessThan(MAX_STORED_BATCHES / 2);
        assertThat(records.window().next(LIMITS)).isEqualTo(stored.size());
    }

    /** Acquires from a batch of this size, and accepts and rejects its records in turn. */
    private StateChange finishNext(int size) {
        long first = records.window().endOffset() + 1;
        long last = acquire("fast", 1, first, batch(first, first + size - 1)).last();
        List<Byte> types = LongStream.rangeClosed(first, last)
                .mapToObj(offset -> offset % 2 == 0 ? ACCEPT : REJECT)
                .toList();
        return acknowledge("fast", new ShareAcknowledgementBatch(first, last, types));
    }

    private void store() {
        assertThat(writes.isDue()).isTrue();
        PendingStateWrites.Write write = writes.begin();
        stored = new PersisterStateBatchCombiner(stored, write.batches(), write.startOffset()).combineStateBatches();
        writes.end();
        write.changes().forEach(this::write);
    }
}
