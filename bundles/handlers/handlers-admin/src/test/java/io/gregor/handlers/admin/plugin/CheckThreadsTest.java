package io.gregor.handlers.admin.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class CheckThreadsTest {
    private final AtomicInteger running = new AtomicInteger();

    @Test
    void aCheckThatHangsIsLateAndInterrupted() {
        try (CheckThreads threads = new CheckThreads(50)) {
            assertThat(threads.run(this::hang, "late").join()).isEqualTo("late");
            await().until(() -> running.get() == 0);
        }
    }

    @Test
    void aFullQueueRefusesAtOnce() {
        try (CheckThreads threads = new CheckThreads(600_000)) {
            for (int i = 0; i < CheckThreads.THREADS + CheckThreads.MAX_WAITING; i++) {
                assertThat(threads.run(this::hang, "late")).isNotDone();
            }

            assertThat(threads.run(this::hang, "late")).isCompletedWithValue("late");
        }
    }

    private String hang() {
        running.incrementAndGet();
        assertThatThrownBy(new CountDownLatch(1)::await).isInstanceOf(InterruptedException.class);
        running.decrementAndGet();
        return "interrupted";
    }
}
