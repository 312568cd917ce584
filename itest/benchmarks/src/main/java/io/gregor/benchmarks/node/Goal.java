package io.gregor.benchmarks.node;

import io.gregor.benchmarks.cluster.Report;

/** What Gregor aims at in a row: a limit for its ratio to Kafka, or for its own figure. Immutable. */
record Goal(Kind kind, double limit) {
    static final Goal NONE = new Goal(Kind.NONE, 0);

    /** The factor by which the cost of each connection, partition or group may grow with ten times as many. */
    static final Goal GROWTH = new Goal(Kind.FIGURE_AT_MOST, 1.2);

    enum Kind {
        NONE,
        RATIO_AT_MOST,
        RATIO_AT_LEAST,
        FIGURE_AT_MOST
    }

    static Goal atMost(double ratio) {
        return new Goal(Kind.RATIO_AT_MOST, ratio);
    }

    static Goal atLeast(double ratio) {
        return new Goal(Kind.RATIO_AT_LEAST, ratio);
    }

    boolean isOfFigure() {
        return kind == Kind.FIGURE_AT_MOST;
    }

    /** The goal, and whether the median of the values meets it if there are any. */
    String verdict(double[] values) {
        if (kind == Kind.NONE) {
            return "";
        }
        boolean isMinimum = kind == Kind.RATIO_AT_LEAST;
        String goal = (isOfFigure() ? "Gregor " : "") + (isMinimum ? ">= " : "<= ") + Report.figure(limit);
        if (values.length == 0) {
            return goal;
        }
        double median = Report.quantile(values, 0.5);
        return goal + ((isMinimum ? median >= limit : median <= limit) ? ": met" : ": missed");
    }
}
