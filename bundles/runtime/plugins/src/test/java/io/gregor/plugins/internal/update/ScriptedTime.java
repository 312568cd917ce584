package io.gregor.plugins.internal.update;

import io.gregor.testing.ManualTime;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;
import org.apache.kafka.common.utils.Time;

/** A clock that moves while the code under test sleeps, and runs what the test has planned. Owned by the test thread. */
final class ScriptedTime implements Time {
    /** Longer than any limit of an update, so that a loop without an end fails the test. */
    private static final long LONGEST_MS = 600_000;

    private final ManualTime time = new ManualTime();
    private final long beganMs = time.milliseconds();
    private final Queue<Planned> planned = new PriorityQueue<>(Comparator.comparingLong(Planned::atMs));

    private record Planned(long atMs, Runnable action) {}

    /** Plans an action for a time since the beginning of the test. */
    void at(long ms, Runnable action) {
        planned.add(new Planned(ms, action));
    }

    long elapsedMs() {
        return time.milliseconds() - beganMs;
    }

    @Override
    public long milliseconds() {
        return time.milliseconds();
    }

    @Override
    public long nanoseconds() {
        return time.nanoseconds();
    }

    @Override
    public void sleep(long ms) {
        time.advanceMs(ms);
        if (elapsedMs() > LONGEST_MS) {
            throw new AssertionError("the wait does not end");
        }
        while (!planned.isEmpty() && planned.element().atMs() <= elapsedMs()) {
            planned.remove().action().run();
        }
    }
}
