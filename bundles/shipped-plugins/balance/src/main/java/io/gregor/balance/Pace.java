package io.gregor.balance;

import io.gregor.api.cluster.ClusterHealth;
import java.util.Map;

/**
 * Halves the speed of the moves while producers wait longer than they did at rest, and doubles it when they do not. Owned
 * by the task's thread.
 */
final class Pace {
    static final long INTERVAL_MS = 3_000;

    private static final int MAX_HALVINGS = 4;
    private static final int CALM_INTERVALS = 2;
    private static final int REST_INTERVALS = 3;
    private static final int MIN_REQUESTS = 10;
    private static final double WORSE = 1.2;
    private static final double SLACK_NS = 250_000;

    /** An update of the cluster rests for a moment between two nodes. */
    private static final long AFTER_UPDATE_MS = 15_000;

    private Map<Integer, ClusterHealth.Report> last = Map.of();
    private double restNs = Double.POSITIVE_INFINITY;
    private int restIntervals;
    private boolean isMeasuring;
    private int halvings = 2;
    private int calm;
    private long updateEndsMs = Long.MIN_VALUE;

    /** The best of the first intervals with requests counts as rest, since the order itself keeps the brokers busy for a moment. */
    void observe(Map<Integer, ClusterHealth.Report> reports, long nowMs) {
        if (reports.values().stream().anyMatch(ClusterHealth.Report::isUpdating)) {
            updateEndsMs = nowMs + AFTER_UPDATE_MS;
        }
        boolean isFirst = last.isEmpty();
        double meanNs = meanNs(reports);
        last = reports;
        isMeasuring = false;
        if (!Double.isNaN(meanNs) && restIntervals < REST_INTERVALS) {
            restNs = Math.min(restNs, meanNs);
            isMeasuring = ++restIntervals < REST_INTERVALS;
            halvings = MAX_HALVINGS;
        } else if (meanNs > WORSE * restNs + SLACK_NS) {
            halvings = Math.min(MAX_HALVINGS, halvings + 1);
            calm = 0;
        } else if (!isFirst && ++calm == CALM_INTERVALS) {
            halvings = Math.max(0, halvings - 1);
            calm = 0;
        }
    }

    private double meanNs(Map<Integer, ClusterHealth.Report> reports) {
        long requests = 0;
        double timeNs = 0;
        for (var node : reports.entrySet()) {
            ClusterHealth.Report now = node.getValue();
            ClusterHealth.Report before = last.getOrDefault(node.getKey(), now);
            if (now.produceRequests() > before.produceRequests()) {
                requests += now.produceRequests() - before.produceRequests();
                timeNs += (double) (now.produceTimeNs() - before.produceTimeNs());
            }
        }
        return requests < MIN_REQUESTS ? Double.NaN : timeNs / requests;
    }

    /** Whether producers write, and their time at rest is not known yet. */
    boolean isMeasuring() {
        return isMeasuring;
    }

    boolean isUpdating(long nowMs) {
        return nowMs < updateEndsMs;
    }

    /** The part of a limit to use now; at least 1. */
    long of(long limit) {
        return Math.max(1, limit >> halvings);
    }

    /** Spaces out the moves, so that bytes without a throttle keep to the present part of the rate too. */
    long restMs(long unthrottledBytes, long bytesPerSecond) {
        return Math.max(250L * ((1 << halvings) - 1), 1_000 * unthrottledBytes / of(bytesPerSecond));
    }
}
