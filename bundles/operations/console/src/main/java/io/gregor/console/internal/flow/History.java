package io.gregor.console.internal.flow;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * The last ten minutes of a role. Readings may come at any pace: the counters run on, so a long pause becomes one long
 * point with its true means. Shared: any thread.
 */
public final class History {
    private static final Duration LENGTH = Duration.ofMinutes(10);

    /** Bounds the number of points, however many people look. */
    private static final Duration SHORTEST_POINT = Duration.ofMillis(1500);

    private final Object lock = new Object();

    @GuardedBy("lock")
    private final Deque<Point> points = new ArrayDeque<>();

    @GuardedBy("lock")
    private Reading last;

    private volatile List<ProcessorFlow> processors = List.of();

    /** Begins at this reading. */
    public History(Reading first) {
        last = first;
    }

    /** Ends the current point with this reading, unless it would be too short. */
    public void add(Reading reading) {
        synchronized (lock) {
            if (reading.timeNs() - last.timeNs() < SHORTEST_POINT.toNanos()) {
                return;
            }
            List<ProcessorFlow> flows = ProcessorFlow.between(last, reading);
            long oldestMs = reading.timeMs() - LENGTH.toMillis();
            points.removeIf(point -> point.toMs() < oldestMs || point.toMs() >= reading.timeMs());
            points.add(Point.between(last, reading, flows));
            processors = flows;
            last = reading;
        }
    }

    /** The points that end after this time, oldest first. */
    public List<Point> after(long timeMs) {
        synchronized (lock) {
            return points.stream().filter(point -> point.toMs() > timeMs).toList();
        }
    }

    /** The processors during the last point. */
    public List<ProcessorFlow> processors() {
        return processors;
    }
}
