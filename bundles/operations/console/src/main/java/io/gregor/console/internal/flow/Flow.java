package io.gregor.console.internal.flow;

import io.gregor.internal.dispatch.DispatchView.MetricsSummary;
import io.gregor.internal.transport.TransportView;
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
        List<Point> points) {
    /** A listener, with its state as the shell prints it. Immutable. */
    public record ListenerRow(
            String name,
            String protocol,
            String host,
            int port,
            String state,
            int processors,
            int connections,
            String cause) {
        public static ListenerRow of(TransportView.ListenerRow row) {
            return new ListenerRow(
                    row.name(),
                    row.protocol(),
                    row.host(),
                    row.port(),
                    row.state().text(),
                    row.processors(),
                    row.connections(),
                    row.cause());
        }
    }
}
