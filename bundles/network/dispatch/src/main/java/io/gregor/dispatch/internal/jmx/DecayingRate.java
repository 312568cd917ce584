package io.gregor.dispatch.internal.jmx;

import java.util.concurrent.atomic.AtomicReferenceFieldUpdater;
import java.util.function.LongUnaryOperator;

/**
 * A rate like Kafka's meter: moving averages over 1, 5 and 15 minutes, with a tick every 5 seconds. Shared: any thread;
 * see {@code update}. No timer runs: a read or an update applies the ticks that are due. Callers update before they
 * count an event, so counted events belong to the first of several due ticks. A steadily growing count is spread over
 * all of them.
 */
public final class DecayingRate {
    /** The time between two ticks. */
    public static final long TICK_NS = 5_000_000_000L;

    private static final double TICKS_PER_MINUTE = 60e9 / TICK_NS;
    private static final double[] KEPT = {kept(1), kept(5), kept(15)};

    private static final AtomicReferenceFieldUpdater<DecayingRate, Averages> NOW =
            AtomicReferenceFieldUpdater.newUpdater(DecayingRate.class, Averages.class, "now");

    private final LongUnaryOperator countAt;
    private final boolean isSteady;
    private final long startNs;
    private volatile Averages now;

    /** The averages per nanosecond at a tick, and the last count with its time. Not started before the first tick. */
    private record Averages(
            long tickNs, long countedNs, long count, boolean started, double one, double five, double fifteen) {}

    /**
     * @param countAt returns the count at a time; it never decreases
     * @param isSteady whether the count grows continuously, without calls of {@link #update}
     * @param nowNs the time to start from
     */
    public DecayingRate(LongUnaryOperator countAt, boolean isSteady, long nowNs) {
        this.countAt = countAt;
        this.isSteady = isSteady;
        this.startNs = nowNs;
        this.now = new Averages(nowNs, nowNs, 0, false, 0, 0, 0);
    }

    /** Applies the ticks that are due. Never blocks: if two threads race, one of them wins. */
    public void update(long nowNs) {
        Averages old = now;
        long ticks = (nowNs - old.tickNs()) / TICK_NS;
        if (ticks <= 0) {
            return;
        }
        long count = Math.max(old.count(), countAt.applyAsLong(nowNs));
        double rate = (double) (count - old.count()) / (isSteady ? nowNs - old.countedNs() : TICK_NS);
        NOW.compareAndSet(
                this,
                old,
                new Averages(
                        old.tickNs() + ticks * TICK_NS,
                        nowNs,
                        count,
                        true,
                        moved(old.started(), old.one(), rate, KEPT[0], ticks),
                        moved(old.started(), old.five(), rate, KEPT[1], ticks),
                        moved(old.started(), old.fifteen(), rate, KEPT[2], ticks)));
    }

    /** How much has been counted. */
    public long count(long nowNs) {
        return countAt.applyAsLong(nowNs);
    }

    /** The rate per nanosecond since the start. */
    public double mean(long nowNs) {
        long elapsedNs = nowNs - startNs;
        return elapsedNs <= 0 ? 0 : (double) count(nowNs) / elapsedNs;
    }

    /** The one-minute rate per nanosecond; 0 before the first tick. */
    public double oneMinute(long nowNs) {
        update(nowNs);
        return now.one();
    }

    /** The five-minute rate per nanosecond. */
    double fiveMinutes(long nowNs) {
        update(nowNs);
        return now.five();
    }

    /** The fifteen-minute rate per nanosecond. */
    double fifteenMinutes(long nowNs) {
        update(nowNs);
        return now.fifteen();
    }

    /** Whether there are averages yet. */
    public boolean isStarted(long nowNs) {
        update(nowNs);
        return now.started();
    }

    private double moved(boolean started, double average, double rate, double kept, long ticks) {
        if (isSteady) {
            return started ? rate + (average - rate) * Math.pow(kept, (double) ticks) : rate;
        }
        double first = started ? rate + (average - rate) * kept : rate;
        return first * Math.pow(kept, (double) (ticks - 1));
    }

    private static double kept(int minutes) {
        return Math.exp(-1 / TICKS_PER_MINUTE / minutes);
    }
}
