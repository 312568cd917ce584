package io.gregor.engine.timer;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.server.util.timer.SystemTimer;
import org.apache.kafka.server.util.timer.SystemTimerReaper;
import org.apache.kafka.server.util.timer.Timer;
import org.apache.kafka.server.util.timer.TimerTask;

/**
 * A timer whose reaper sleeps until the next deadline. Kafka's purgatory reaper waits at most 200 ms per call, so it
 * would wake up five times a second while idle. Call {@link #wake} before stopping the reaper. Shared: any thread.
 */
public final class TicklessTimer implements Timer {
    private static final long LONGEST_SLEEP_MS = TimeUnit.HOURS.toMillis(1);

    /** Long enough that the task is queued. A task that is already due runs without waking the reaper. */
    private static final long WAKING_DELAY_MS = 2;

    /** A reaper that comes a moment too early purges nothing, so it has to come several times per purge interval. */
    private static final int TURNS_PER_PURGE = 5;

    private final SystemTimer timer;

    /** How many new tasks wake the reaper, whatever their deadlines; 0 if it has nothing to purge. */
    private final int tasksPerTurn;

    private final AtomicLong added = new AtomicLong();
    private volatile boolean awake;

    /**
     * Creates a timer.
     *
     * @param executorName part of the name of the thread that runs expired tasks
     */
    public TicklessTimer(String executorName) {
        this(executorName, 0);
    }

    private TicklessTimer(String executorName, int tasksPerTurn) {
        this.timer = new SystemTimer(executorName);
        this.tasksPerTurn = tasksPerTurn;
    }

    /**
     * Creates the timer of a purgatory. Its reaper also removes completed operations from the watch lists, which cannot
     * wait for a deadline that a client has chosen. So new operations wake it, and it still sleeps while none come.
     *
     * @param purgeInterval how many completed operations the purgatory may keep
     */
    public static TicklessTimer ofPurgatory(String name, int purgeInterval) {
        return new TicklessTimer(name, Math.max(1, purgeInterval / TURNS_PER_PURGE));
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
        endSleep();
    }

    /** The bucket of a cancelled task stays queued and wakes the reaper, but the task neither runs nor counts. */
    private void endSleep() {
        TimerTask waking = new TimerTask(WAKING_DELAY_MS) {
            @Override
            public void run() {
                // the task only exists to wake the reaper
            }
        };
        timer.add(waking);
        waking.cancel();
    }

    @Override
    public void add(TimerTask task) {
        timer.add(task);
        if (tasksPerTurn > 0 && added.incrementAndGet() % tasksPerTurn == 0) {
            endSleep();
        }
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
