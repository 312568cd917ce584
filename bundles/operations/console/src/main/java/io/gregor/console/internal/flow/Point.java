package io.gregor.console.internal.flow;

import io.gregor.internal.dispatch.DispatchView.TimeTotals;
import java.util.List;

/**
 * The means of a role over the interval between two readings. The times are those of a mean request. Immutable.
 *
 * @param connections the open connections at the end
 * @param closed the connections that were closed, by either side
 * @param waiting the mean number of requests that waited for records, followers, group members or the controller
 */
public record Point(
        long fromMs,
        long toMs,
        int connections,
        long closed,
        float requestsPerS,
        float bytesInPerS,
        float bytesOutPerS,
        float networkBusyRatio,
        float handlerBusyRatio,
        float queueMs,
        float localMs,
        float remoteMs,
        float responseMs,
        float waiting) {
    private static final float NS_PER_MS = 1e6f;

    static Point between(Reading from, Reading to, List<ProcessorFlow> processors) {
        int connections = 0;
        long closed = 0;
        float requestsPerS = 0;
        float bytesInPerS = 0;
        float bytesOutPerS = 0;
        float busy = 0;
        for (ProcessorFlow processor : processors) {
            connections += processor.connections();
            closed += processor.closed();
            requestsPerS += processor.requestsPerS();
            bytesInPerS += processor.bytesInPerS();
            bytesOutPerS += processor.bytesOutPerS();
            busy += processor.busyRatio();
        }
        TimeTotals before = from.times();
        TimeTotals now = to.times();
        long intervalNs = to.timeNs() - from.timeNs();
        long requests = now.requests() - before.requests();
        long remoteNs = Math.max(0, now.remoteNs() - before.remoteNs());
        return new Point(
                from.timeMs(),
                to.timeMs(),
                connections,
                closed,
                requestsPerS,
                bytesInPerS,
                bytesOutPerS,
                busy / Math.max(1, processors.size()),
                1 - ratio(now.handlerIdleNs() - before.handlerIdleNs(), intervalNs),
                meanMs(now.queueNs() - before.queueNs(), requests),
                meanMs(now.localNs() - before.localNs(), requests),
                meanMs(remoteNs, requests),
                meanMs(now.responseNs() - before.responseNs(), requests),
                (float) remoteNs / intervalNs);
    }

    static float ratio(long partNs, long intervalNs) {
        return Math.max(0, Math.min(1, (float) partNs / intervalNs));
    }

    private static float meanMs(long sumNs, long requests) {
        return requests <= 0 ? 0 : Math.max(0, sumNs) / NS_PER_MS / requests;
    }
}
