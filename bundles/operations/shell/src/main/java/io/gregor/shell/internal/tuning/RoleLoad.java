package io.gregor.shell.internal.tuning;

import io.gregor.internal.dispatch.DispatchView.MetricsSummary;

/**
 * The metrics of one role that {@link Diagnosis} evaluates. Immutable.
 *
 * @param requests the number of requests in about the last minute; NaN without request metrics
 * @param metricsSummary where requests spend their time
 * @param handlerThreads {@code num.io.threads}
 * @param networkIdleRatio the processors' idle ratio, from 0 to 1
 * @param processors the largest number of processors of any listener
 * @param machine the machine's load
 */
public record RoleLoad(
        double requests,
        MetricsSummary metricsSummary,
        int handlerThreads,
        double networkIdleRatio,
        int processors,
        MachineLoad machine) {}
