package io.gregor.transport.internal.connection;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.function.LongSupplier;

/**
 * Decides whether a processor can afford to serve a request inline. Owned by the processor thread.
 *
 * <p>Inline requests may take a millisecond of each round over the ready connections. And a processor that keeps a
 * whole core busy with several connections leaves all requests to the handler threads for a while, because they can
 * use the other cores.
 */
final class SpareTime {
    private static final long ROUND_NS = 1_000_000;
    private static final long WINDOW_NS = 100_000_000;
    private static final long PAUSE_NS = 2_000_000_000;
    private static final double SATURATED = 0.8;

    private final LongSupplier threadCpuNs;
    private long spentNs;
    private long windowStartNs;
    private long windowStartCpuNs;
    private long pauseEndNs;
    private String lastConnection = "";
    private boolean isShared;

    /** Looked up once, because the JDK searches all its beans for it, and at the first use, which keeps it out of a start. */
    private static final class Threads {
        static final ThreadMXBean BEAN = ManagementFactory.getThreadMXBean();
    }

    SpareTime(long nowNs) {
        this(nowNs, () -> Threads.BEAN.getCurrentThreadCpuTime());
    }

    SpareTime(long nowNs, LongSupplier threadCpuNs) {
        this.threadCpuNs = threadCpuNs;
        this.windowStartNs = nowNs;
        this.pauseEndNs = nowNs;
    }

    void beginRound() {
        spentNs = 0;
    }

    boolean isRoundSpent() {
        return spentNs >= ROUND_NS;
    }

    boolean isAvailable(long nowNs) {
        return !isRoundSpent() && nowNs - pauseEndNs >= 0;
    }

    /** Records a request that was served inline. */
    void spent(String connection, long fromNs, long nowNs) {
        spentNs += nowNs - fromNs;
        isShared |= !connection.equals(lastConnection);
        lastConnection = connection;
        if (nowNs - windowStartNs >= WINDOW_NS) {
            endWindow(nowNs);
        }
    }

    private void endWindow(long nowNs) {
        long cpuNs = threadCpuNs.getAsLong();
        if (isShared && cpuNs - windowStartCpuNs > SATURATED * (nowNs - windowStartNs)) {
            pauseEndNs = nowNs + PAUSE_NS;
        }
        windowStartNs = nowNs;
        windowStartCpuNs = cpuNs;
        isShared = false;
    }
}
