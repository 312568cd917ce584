package io.gregor.itest.faults.work;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SilenceTest {
    private final Silence silence = new Silence();

    private void responds(int fromSecond, int toSecond) {
        IntStream.rangeClosed(fromSecond, toSecond).forEach(second -> silence.responded(second * 1000L));
    }

    @Test
    void isOverdueAfterTwentySecondsOfOtherResponses() {
        responds(0, 31);
        assertThat(silence.isOverdue(10_000)).isTrue();
        assertThat(silence.isOverdue(11_000)).isFalse();
    }

    @Test
    void leavesTimeForRetransmissionAfterAnOutage() {
        responds(0, 10);
        responds(40, 120);
        assertThat(silence.isOverdue(10_000)).isFalse();

        responds(121, 121);
        assertThat(silence.isOverdue(10_000)).isTrue();
    }
}
