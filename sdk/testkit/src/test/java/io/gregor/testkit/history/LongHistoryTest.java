package io.gregor.testkit.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.IsolationLevel;
import org.junit.jupiter.api.Test;

/** Set {@code gregor.history.records} and a small heap to see that the heap does not grow with the history. */
class LongHistoryTest extends HistoryFixture {
    private static final int TRANSACTION = 10;
    private static final int RECORDS =
            Integer.getInteger("gregor.history.records", 1_100_000) / TRANSACTION * TRANSACTION;

    @Test
    void findsTheOneLostRecord() {
        Reader reader = reader(IsolationLevel.READ_COMMITTED);
        for (int first = 0; first < RECORDS; first += TRANSACTION) {
            writer.beginTransaction();
            IntStream.range(first, first + TRANSACTION).forEach(offset -> acknowledged(A, offset));
            if (isCommitted(first)) {
                writer.commitTransaction(() -> {});
                IntStream.range(first, first + TRANSACTION).forEach(offset -> reader.read(sighting(offset)));
            }
        }

        verdict.seal(A);
        keptOffsets().forEach(offset -> verdict.stored(sighting(offset)));
        keptOffsets().filter(LongHistoryTest::isCommitted).forEach(offset -> verdict.visible(sighting(offset)));
        verdict.conclude();
        verdict.checkDelivered(A);

        assertThat(findings.counts()).isEqualTo(Map.of(Check.LOST, 1L, Check.OFFSET_CHANGED, 1L));
        assertThat(evidence).allMatch(line -> line.contains("record=" + (RECORDS - 1)));
    }

    private static IntStream keptOffsets() {
        return IntStream.range(0, RECORDS).filter(offset -> offset != RECORDS - 2);
    }

    private static boolean isCommitted(int offset) {
        return offset / TRANSACTION % 4 != 0;
    }

    private static Sighting sighting(int offset) {
        return new Sighting(A, offset, offset + 1);
    }
}
