package io.gregor.dispatch.internal.request;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.gregor.internal.dispatch.FilterRow;
import java.util.LongSummaryStatistics;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;

/** Counts the waits of one filter, and its noticeable delays in the last minute. Shared: any thread. */
public final class FilterDelays {
    public static final long NOTICED_NS = TimeUnit.MILLISECONDS.toNanos(FilterRow.Delays.NOTICED_MS);

    private static final long PERIOD_NS = TimeUnit.SECONDS.toNanos(10);
    private static final int PERIODS = 6;

    private final LongSupplier clockNs;
    private final LongAdder waits = new LongAdder();
    private final LongAdder waitNs = new LongAdder();

    @GuardedBy("this")
    private final TreeMap<Long, LongSummaryStatistics> byPeriod = new TreeMap<>();

    public FilterDelays(LongSupplier clockNs) {
        this.clockNs = clockNs;
    }

    public void waited(long ns) {
        waits.increment();
        waitNs.add(ns);
        delayed(ns);
    }

    /** Takes no lock for a short delay. */
    public void delayed(long ns) {
        if (ns >= NOTICED_NS) {
            synchronized (this) {
                byPeriod.computeIfAbsent(advance(), period -> new LongSummaryStatistics())
                        .accept(ns);
            }
        }
    }

    public synchronized FilterRow.Delays totals() {
        if (!byPeriod.isEmpty()) {
            advance(); // reading the filters' clock starts its timer
        }
        LongSummaryStatistics recent = new LongSummaryStatistics();
        byPeriod.values().forEach(recent::combine);
        return new FilterRow.Delays(waits.sum(), waitNs.sum(), recent.getCount(), recent.getSum());
    }

    /** Drops the old periods, and returns the current one. */
    @GuardedBy("this")
    private long advance() {
        long period = Math.floorDiv(clockNs.getAsLong(), PERIOD_NS);
        byPeriod.headMap(period - PERIODS, true).clear();
        return period;
    }
}
