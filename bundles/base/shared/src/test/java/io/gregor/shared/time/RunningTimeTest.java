package io.gregor.shared.time;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RunningTimeTest {
    @Test
    void pauseLongerThanTheLimitLeavesTheWorkItsTime() throws Exception {
        assertThat(RunningTime.await(new Work(60_000, 9_900), 10_000)).isEqualTo("done");
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 1, 100, 250, 10_000})
    void slowWorkGetsExactlyTheLimit(long limitMs) {
        Work work = new Work(0, limitMs + 1);

        assertThatThrownBy(() -> RunningTime.await(work, limitMs)).isInstanceOf(TimeoutException.class);
        assertThat(work.nowMs).isEqualTo(limitMs);
    }

    @Test
    void timeoutOfTheWorkItselfIsItsFailure() {
        var own = new TimeoutException();

        assertThatThrownBy(() -> RunningTime.await(CompletableFuture.failedFuture(own), 10_000))
                .isInstanceOf(ExecutionException.class)
                .hasCause(own);
    }

    /** Each wait moves its clock. The process is paused as the first one begins. */
    private static final class Work extends CompletableFuture<String> {
        private final long pauseMs;
        private final long workMs;
        private long nowMs;

        Work(long pauseMs, long workMs) {
            this.pauseMs = pauseMs;
            this.workMs = workMs;
        }

        @Override
        public String get(long timeout, TimeUnit unit) throws TimeoutException {
            nowMs = Math.max(pauseMs, nowMs + unit.toMillis(timeout));
            if (nowMs < pauseMs + workMs) {
                throw new TimeoutException();
            }
            return "done";
        }
    }
}
