package io.gregor.itest.longrun;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.BitSet;
import java.util.List;
import org.junit.jupiter.api.Test;

class TallyTest {
    private final Tally tally = new Tally("client");

    @Test
    void countsFailedRecordsAndUnknownLinesAsErrors() {
        List.of("acknowledged 0", "read 0", "read 0", "failed 1 timed out", "error gone", "what")
                .forEach(tally::accept);

        assertThat(tally).hasToString("client: acknowledged=1 read=1 readAgain=1 consumerRestarts=0 errors=3");
        assertThat(tally.isSettledUpTo(2)).isTrue();
    }

    @Test
    void waitsForARecordWithoutAnOutcome() {
        List.of("acknowledged 1", "read 1").forEach(tally::accept);

        assertThat(tally.isSettledUpTo(2)).isFalse();
    }

    @Test
    void findsAnAcknowledgedRecordThatIsMissing() {
        List.of("acknowledged 0", "acknowledged 1", "read 1").forEach(tally::accept);

        assertThat(tally.isSettledUpTo(2)).isFalse();
        assertThat(tally.missingFrom(BitSet.valueOf(new long[] {0b10}), 2).stream())
                .containsExactly(0);
    }
}
