package io.gregor.console.internal.flow;

import io.gregor.internal.dispatch.DispatchView.TimeTotals;
import io.gregor.internal.transport.TransportView.ProcessorTotals;
import java.util.List;

/**
 * The counters of a role at one moment. Immutable.
 *
 * @param timeMs the wall clock, which places it beside the journal
 * @param timeNs the monotonic clock, which measures intervals
 */
public record Reading(long timeMs, long timeNs, TimeTotals times, List<ProcessorTotals> processors) {}
