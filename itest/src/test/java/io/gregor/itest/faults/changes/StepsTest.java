package io.gregor.itest.faults.changes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.function.Supplier;
import org.apache.kafka.common.utils.Time;
import org.junit.jupiter.api.Test;

class StepsTest {
    private final Time time = new SkippingTime();
    private long healedAtMs = -3_600_000;
    private final Steps steps = new Steps(() -> Duration.ofMillis(Math.max(0, time.milliseconds() - healedAtMs)), time);

    @Test
    void refusalOfAHealthyClusterIsNotRepeated() {
        assertThatThrownBy(() -> steps.order("set", failingUntil(1))).hasMessage("set: refused");
    }

    @Test
    void orderOutlastsAFaultAndTheLineSaysSo() {
        healedAtMs = 300_000;

        String line = steps.change(() -> {
            steps.order("set", failingUntil(350_000));
            return "doubled";
        });

        assertThat(line).isEqualTo("doubled; repeated: set (refused)");
    }

    @Test
    void orderFailsAMinuteAfterTheFault() {
        healedAtMs = 300_000;

        assertThatThrownBy(() -> steps.order("set", failingUntil(362_000))).hasMessage("set: refused");
    }

    @Test
    void effectGetsAMinuteOnAHealthyCluster() {
        assertThatThrownBy(() -> steps.await("effect", failingUntil(62_000))).hasMessage("effect: refused");
        assertThat(time.milliseconds()).isGreaterThanOrEqualTo(60_000);
    }

    @Test
    void copyTakesAsLongAsItAdvances() {
        steps.awaitCopy("copy", () -> 600_000 - time.milliseconds(), failingUntil(600_000));

        assertThat(time.milliseconds()).isGreaterThanOrEqualTo(600_000);
    }

    @Test
    void copyFailsAMinuteAfterItBeganToFallBehind() {
        assertThatThrownBy(() ->
                        steps.awaitCopy("copy", () -> Math.abs(100_000 - time.milliseconds()), failingUntil(600_000)))
                .hasMessage("copy: refused");
        assertThat(time.milliseconds()).isBetween(159_000L, 162_000L);
    }

    private Steps.Step failingUntil(long endMs) {
        return () -> {
            if (time.milliseconds() < endMs) {
                throw new IllegalStateException("refused");
            }
        };
    }

    private static final class SkippingTime implements Time {
        private long nowMs;

        @Override
        public long milliseconds() {
            return nowMs;
        }

        @Override
        public long nanoseconds() {
            return nowMs * 1_000_000;
        }

        @Override
        public void sleep(long ms) {
            nowMs += ms;
        }

        @Override
        public void waitObject(Object monitor, Supplier<Boolean> condition, long deadlineMs) {
            throw new UnsupportedOperationException();
        }
    }
}
