package io.gregor.dispatch.internal.request;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * The time that one request spends in each filter. The partitions of a request can wait at once, and that time counts
 * once, for the filter that began to wait first. Shared: any thread.
 */
public final class FilterTimes {
    @GuardedBy("this")
    private final Map<String, Long> callsNs = new HashMap<>();

    @GuardedBy("this")
    private final Map<String, Long> waitsNs = new HashMap<>();

    @GuardedBy("this")
    private final Queue<String> waiting = new ArrayDeque<>(1);

    @GuardedBy("this")
    private long waitingSinceNs;

    @GuardedBy("this")
    private @Nullable String calling;

    @GuardedBy("this")
    private long callingSinceNs;

    /** The filters' share of a request's local and remote time. Immutable. */
    record Share(Map<String, Long> byFilterNs, long localNs, long remoteNs) {
        static final Share NONE = new Share(Map.of(), 0, 0);
    }

    public synchronized void callBegins(String filter, long nowNs) {
        calling = filter;
        callingSinceNs = nowNs;
    }

    /** Also counts a call whose beginning was not noted. */
    public synchronized void callEnded(String filter, long tookNs) {
        calling = null;
        callsNs.merge(filter, tookNs, Long::sum);
    }

    public synchronized void waitBegins(String filter, long nowNs) {
        countWait(nowNs);
        waiting.add(filter);
    }

    public synchronized void waitEnds(String filter, long nowNs) {
        countWait(nowNs);
        waiting.remove(filter);
    }

    @GuardedBy("this")
    private void countWait(long nowNs) {
        if (!waiting.isEmpty()) {
            waitsNs.merge(waiting.element(), Math.max(0, nowNs - waitingSinceNs), Long::sum);
        }
        waitingSinceNs = nowNs;
    }

    synchronized Share shareOf(RequestTimes times) {
        countWait(times.completedNs());
        Map<String, Long> calls = new HashMap<>(callsNs);
        if (calling != null) {
            calls.merge(calling, Math.max(0, times.respondedNs() - callingSinceNs), Long::sum);
        }
        Map<String, Long> byFilterNs = new HashMap<>();
        long localNs = addWithin(times.localNs(), calls, byFilterNs);
        long remoteNs = addWithin(times.remoteNs(), waitsNs, byFilterNs);
        return new Share(byFilterNs, localNs, remoteNs);
    }

    /** One partition can wait while a thread works on another, so the parts may exceed their stage. */
    private static long addWithin(long stageNs, Map<String, Long> partsNs, Map<String, Long> sumsNs) {
        long leftNs = stageNs;
        for (Map.Entry<String, Long> part : partsNs.entrySet()) {
            long ns = Math.min(leftNs, part.getValue());
            sumsNs.merge(part.getKey(), ns, Long::sum);
            leftNs -= ns;
        }
        return stageNs - leftNs;
    }
}
