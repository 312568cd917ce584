package io.gregor.dispatch.internal.filter;

/** Counts faults in a sliding window. Owned by the thread that holds the circuit breaker's lock. */
final class FaultWindow {
    /** The highest allowed limit. Each fault takes one timestamp. */
    static final int MAX_FAULTS = 10_000;

    private final long[] timesNs;
    private final long windowNs;
    private int next;
    private int known;

    /**
     * @param faults the limit
     * @param windowNs the length of the window
     */
    FaultWindow(int faults, long windowNs) {
        this.timesNs = new long[faults];
        this.windowNs = windowNs;
    }

    /** Records a fault. Returns true if the limit is reached. */
    boolean add(long nowNs) {
        timesNs[next] = nowNs;
        next = (next + 1) % timesNs.length;
        known = Math.min(known + 1, timesNs.length);
        return count(nowNs) == timesNs.length;
    }

    /** The number of faults in the window. */
    int count(long nowNs) {
        int count = 0;
        while (count < known && nowNs - timesNs[Math.floorMod(next - 1 - count, timesNs.length)] <= windowNs) {
            count++;
        }
        return count;
    }

    void clear() {
        known = 0;
    }
}
