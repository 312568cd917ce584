package org.apache.kafka.storage.internals.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.Optional;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Asks the patched {@link ProducerStateEntry}, whose search is private to its package. */
class DuplicateBatchTest {
    private static final long PRODUCER_ID = 7;
    private static final short EPOCH = 3;

    private final ProducerStateEntry producer = ProducerStateEntry.empty(PRODUCER_ID);

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "the newest,              50, 10, 1050",
        "the oldest that is kept, 10, 10, 1010",
        "one that is forgotten,    0, 10,",
        "the next,                60, 10,",
        "only the same beginning, 50,  9,",
        "only the same end,       51,  9,"
    })
    void aBatchIsADuplicateIfItRepeatsOneOfTheLastFive(String which, int firstSequence, int count, Long firstOffset) {
        for (int last = 9; last < 60; last += 10) {
            producer.addBatch(EPOCH, last, 1_000 + last, 9, 0);
        }

        assertThat(offsetOfOriginal(EPOCH, firstSequence, count)).isEqualTo(Optional.ofNullable(firstOffset));
        assertThat(offsetOfOriginal((short) (EPOCH + 1), firstSequence, count)).isEmpty();
    }

    @Test
    void sequenceNumbersWrapAround() {
        producer.addBatch(EPOCH, 1, 1_003, 3, 0);

        assertThat(offsetOfOriginal(EPOCH, Integer.MAX_VALUE - 1, 4)).contains(1_000L);
    }

    private Optional<Long> offsetOfOriginal(short epoch, int firstSequence, int count) {
        SimpleRecord[] records =
                Collections.nCopies(count, new SimpleRecord(new byte[1])).toArray(SimpleRecord[]::new);
        MemoryRecords sent =
                MemoryRecords.withIdempotentRecords(Compression.NONE, PRODUCER_ID, epoch, firstSequence, records);
        return producer.findDuplicateBatch(sent.firstBatch()).map(BatchMetadata::firstOffset);
    }
}
