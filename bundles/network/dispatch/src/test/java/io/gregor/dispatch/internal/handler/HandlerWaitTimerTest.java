package io.gregor.dispatch.internal.handler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HandlerWaitTimerTest {
    private static final String NAME = "gap-timer-test";

    private final AtomicLong leftNs = new AtomicLong(HandlerWaitTimer.NOTHING);
    private final AtomicInteger checks = new AtomicInteger();
    private final HandlerWaitTimer timer = new HandlerWaitTimer(NAME, this::check);

    @AfterEach
    void close() {
        timer.close();
        await().until(() -> !isThere());
    }

    @Test
    void threadIsThereOnlyWhileSomethingWaits() {
        assertThat(isThere()).isFalse();
        leftNs.set(TimeUnit.HOURS.toNanos(1));

        timer.wake();
        await().until(() -> checks.get() == 1);
        assertThat(isThere()).isTrue();

        leftNs.set(HandlerWaitTimer.NOTHING);
        timer.wake();
        await().until(() -> !isThere());
        assertThat(checks).hasValue(2);
    }

    @Test
    void looksAgainAtTheDeadline() {
        leftNs.set(TimeUnit.MILLISECONDS.toNanos(20));

        timer.wake();

        await().until(() -> checks.get() >= 3);
    }

    @Test
    void wakingIsNeverMissed() {
        for (int i = 1; i <= 2_000; i++) {
            int before = checks.get();
            timer.wake();
            await().pollInSameThread()
                    .pollDelay(0, TimeUnit.MILLISECONDS)
                    .pollInterval(100, TimeUnit.MICROSECONDS)
                    .until(() -> checks.get() > before);
        }
    }

    @Test
    void closedTimerStartsNoThread() {
        timer.close();

        timer.wake();

        assertThat(isThere()).isFalse();
        assertThat(checks).hasValue(0);
    }

    private long check() {
        checks.incrementAndGet();
        return leftNs.get();
    }

    private static boolean isThere() {
        return Thread.getAllStackTraces().keySet().stream()
                .anyMatch(thread -> thread.getName().equals(NAME));
    }
}
