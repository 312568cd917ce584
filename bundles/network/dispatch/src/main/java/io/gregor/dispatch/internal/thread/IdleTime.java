package io.gregor.dispatch.internal.thread;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The mean idle time of a changing set of handler threads. Shared: any thread; never blocks. It grows while the threads
 * are parked, without waking them.
 */
public final class IdleTime {
    private final AtomicReference<Sum> sum = new AtomicReference<>(new Sum(List.of(), 0, 0));

    /**
     * The totals at one moment.
     *
     * @param parkers the current threads
     * @param totalNs the sum of their idle times
     * @param meanNs the accumulated mean idle time, including that of earlier threads
     */
    private record Sum(List<HandlerParker> parkers, long totalNs, long meanNs) {
        Sum at(long nowNs) {
            long nowTotalNs = total(parkers, nowNs);
            return nowTotalNs <= totalNs
                    ? this
                    : new Sum(parkers, nowTotalNs, meanNs + (nowTotalNs - totalNs) / parkers.size());
        }

        static long total(List<HandlerParker> parkers, long nowNs) {
            long total = 0;
            for (HandlerParker parker : parkers) {
                total += parker.idleNs(nowNs);
            }
            return total;
        }
    }

    /** The mean idle time so far. It equals the elapsed time if all threads were always idle. */
    public long ns(long nowNs) {
        return sum.updateAndGet(now -> now.at(nowNs)).meanNs();
    }

    /** Includes a thread from now on. */
    void add(HandlerParker parker, long nowNs) {
        sum.updateAndGet(now -> {
            List<HandlerParker> parkers = new ArrayList<>(now.parkers());
            parkers.add(parker);
            return changed(now, parkers, nowNs);
        });
    }

    /** Excludes a thread from now on. */
    void remove(HandlerParker parker, long nowNs) {
        sum.updateAndGet(now -> {
            List<HandlerParker> parkers = new ArrayList<>(now.parkers());
            parkers.remove(parker);
            return changed(now, parkers, nowNs);
        });
    }

    private static Sum changed(Sum now, List<HandlerParker> parkers, long nowNs) {
        return new Sum(parkers, Sum.total(parkers, nowNs), now.at(nowNs).meanNs());
    }
}
