package io.gregor.internal.replication;

import java.util.concurrent.TimeUnit;
import org.apache.kafka.server.util.timer.SystemTimer;
import org.apache.kafka.server.util.timer.SystemTimerReaper;
import org.apache.kafka.server.util.timer.Timer;
import org.apache.kafka.server.util.timer.TimerTask;

/**
 * A timer whose reaper sleeps until the next deadline. Kafka's purgatory reaper waits at most 200 ms per call, so it
 * would wake up five times a second while idle. The reaper also purges completed operations, but that is only needed
 * after new operations arrived, and those have deadlines. Call {@link #wake} before stopping the reaper. Shared: any
 * thread.
 */
public final class TicklessTimer implements Timer {
    private static final long LONGEST_SLEEP_MS = TimeUnit.HOURS.toMillis(1);

    /** Long enough that the task is queued. A task that is already due runs without waking the reaper. */
    private static final long WAKING_DELAY_MS = 2;

    private final SystemTimer timer;
    private volatile boolean awake;

    /**
     * Creates a timer.
     *
     * @param executorName part of the name of the thread that runs expired tasks
     */
    public TicklessTimer(String executorName) {
        timer = new SystemTimer(executorName);
    }

    /**
     * Starts a timer with two threads, which end when it is closed: {@code <name>-reaper} advances the clock, and
     * {@code executor-<name>} runs the tasks.
     */
    @SuppressWarnings("try") // Kafka's Timer declares that close throws Exception
    public static Timer withReaper(String name) {
        TicklessTimer deadlines = new TicklessTimer(name);
        return new SystemTimerReaper(name + "-reaper", deadlines) {
            @Override
            public void close() throws Exception {
                deadlines.wake();
                super.close();
            }
        };
    }

    /** Wakes the reaper. From now on {@link #advanceClock} waits no longer than the timeout it is given. */
    public void wake() {
        awake = true;
        timer.add(new TimerTask(WAKING_DELAY_MS) {
            @Override
            public void run() {
                // the task only exists to wake the reaper
            }
        });
    }

    @Override
    public void add(TimerTask task) {
        timer.add(task);
    }

    @Override
    public boolean advanceClock(long timeoutMs) throws InterruptedException {
        return timer.advanceClock(awake ? timeoutMs : Math.max(timeoutMs, LONGEST_SLEEP_MS));
    }

    @Override
    public int size() {
        return timer.size();
    }

    @Override
    public void close() {
        timer.close();
    }
}
