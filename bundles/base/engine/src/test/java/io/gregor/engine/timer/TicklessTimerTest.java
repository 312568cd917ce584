package io.gregor.engine.timer;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.server.util.timer.Timer;
import org.apache.kafka.server.util.timer.TimerTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class TicklessTimerTest {
    private final TicklessTimer timer = new TicklessTimer("test");

    @AfterEach
    void close() {
        timer.close();
    }

    /** Advances the timer this many times on another thread, as the purgatory's reaper does. */
    private CompletableFuture<Void> reap(int turns) {
        CompletableFuture<Void> ended = new CompletableFuture<>();
        Thread reaper = new Thread(
                () -> {
                    try {
                        for (int turn = 0; turn < turns; turn++) {
                            timer.advanceClock(1);
                        }
                        ended.complete(null);
                    } catch (InterruptedException e) {
                        ended.completeExceptionally(e);
                    }
                },
                "reaper");
        reaper.setDaemon(true);
        reaper.start();
        return ended;
    }

    @Test
    void operationExpiresAtItsDeadlineWhileTheReaperSleeps() {
        CompletableFuture<Void> ended = reap(Integer.MAX_VALUE);
        CompletableFuture<Void> expired = new CompletableFuture<>();

        timer.add(new TimerTask(50) {
            @Override
            public void run() {
                expired.complete(null);
            }
        });

        assertThat(expired).succeedsWithin(Duration.ofSeconds(10));
        assertThat(ended).isNotDone();
    }

    @Test
    @Timeout(30)
    void timerWithItsOwnReaperRunsTasksAndClosesWithoutADeadline() throws Exception {
        Timer reaped = TicklessTimer.withReaper("reaped");
        CompletableFuture<String> thread = new CompletableFuture<>();

        reaped.add(new TimerTask(5) {
            @Override
            public void run() {
                thread.complete(Thread.currentThread().getName());
            }
        });

        assertThat(thread.get()).isEqualTo("executor-reaped");
        reaped.close();
    }

    @Test
    void wakingEndsTheSleepForGood() {
        CompletableFuture<Void> ended = reap(10);

        timer.wake();

        assertThat(ended).succeedsWithin(Duration.ofSeconds(10));
    }
}
