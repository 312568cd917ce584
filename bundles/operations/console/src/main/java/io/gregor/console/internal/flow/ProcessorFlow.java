package io.gregor.console.internal.flow;

import io.gregor.internal.transport.TransportView.ProcessorTotals;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The traffic of a processor between two readings. Immutable.
 *
 * @param closed the connections that were closed on it
 * @param busyRatio the fraction of the time that it worked, 0 to 1
 */
public record ProcessorFlow(
        int id,
        String listener,
        int connections,
        int queued,
        long closed,
        float requestsPerS,
        float bytesInPerS,
        float bytesOutPerS,
        float busyRatio) {
    private static final float NS_PER_S = 1e9f;
    private static final ProcessorTotals NEW = new ProcessorTotals(-1, "", 0, 0, 0, 0, 0, 0, 0);

    /** Returns the flows of the later reading's processors. */
    static List<ProcessorFlow> between(Reading from, Reading to) {
        Map<Integer, ProcessorTotals> earlier = new HashMap<>();
        from.processors().forEach(processor -> earlier.put(processor.id(), processor));
        List<ProcessorFlow> flows = new ArrayList<>();
        for (ProcessorTotals now : to.processors()) {
            ProcessorTotals before = earlier.getOrDefault(now.id(), NEW);
            boolean isRestarted = now.requests() < before.requests() || now.bytesIn() < before.bytesIn();
            flows.add(between(isRestarted ? NEW : before, now, to.timeNs() - from.timeNs()));
        }
        return List.copyOf(flows);
    }

    private static ProcessorFlow between(ProcessorTotals before, ProcessorTotals now, long intervalNs) {
        float seconds = intervalNs / NS_PER_S;
        return new ProcessorFlow(
                now.id(),
                now.listener(),
                now.connections(),
                now.queued(),
                Math.max(0, now.closed() - before.closed()),
                (now.requests() - before.requests()) / seconds,
                (now.bytesIn() - before.bytesIn()) / seconds,
                (now.bytesOut() - before.bytesOut()) / seconds,
                Point.ratio(now.busyNs() - before.busyNs(), intervalNs));
    }
}
