package io.gregor.console.internal.flow;

import io.gregor.internal.dispatch.DispatchView.MetricsSummary;
import io.gregor.internal.transport.TransportView.ListenerRow;
import java.util.List;

/**
 * The way of requests through a role, now and in the last ten minutes. Immutable.
 *
 * @param lastMinute the percentiles and the request queue
 */
public record Flow(
        String role,
        long nowMs,
        List<ListenerRow> listeners,
        List<ProcessorFlow> processors,
        int handlerThreads,
        MetricsSummary lastMinute,
        List<Point> points) {}
