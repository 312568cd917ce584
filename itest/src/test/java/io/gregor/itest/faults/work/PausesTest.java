package io.gregor.itest.faults.work;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PausesTest {
    @Test
    void findsOneLongPauseAmongShortOnes() {
        assertThat(isTooLong(20, 10, 5_001, 10)).isTrue();
    }

    @Test
    void allowsAHiccupOnAFastMachine() {
        assertThat(isTooLong(1, 4_000)).isFalse();
    }

    @Test
    void allowsMoreOnASlowMachine() {
        assertThat(isTooLong(900, 8_000)).isFalse();
    }

    @Test
    void findsAStallOnAnyMachine() {
        assertThat(isTooLong(20_000, 31_000)).isTrue();
    }

    private static boolean isTooLong(long beforeMs, long... duringMs) {
        Pauses pauses = new Pauses();
        pauses.before(beforeMs);
        for (long pauseMs : duringMs) {
            pauses.during(pauseMs);
        }
        return pauses.isTooLong();
    }
}
