package io.gregor.plugins.internal.judge;

import io.gregor.internal.plugin.ServingBundles.Lateness;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A snapshot of the counters of a plugin on trial and of the bundles that it would replace. Immutable.
 *
 * @param atMs the time of the snapshot, in milliseconds of a monotonic clock
 * @param trial the counters of the trial's handlers, by role and API key
 * @param previous the counters of all other handlers
 * @param trialFilters the counters of the trial's filters
 * @param previousFilters the counters of the previous version's filters; zero if there is no such version
 * @param disabledFilters the names of the trial's disabled filters
 * @param lateness the requests that have waited too long for the trial's handlers
 */
public record TrialSample(
        long atMs,
        Map<ServedKey, Tally> trial,
        Map<ServedKey, Tally> previous,
        FilterTally trialFilters,
        FilterTally previousFilters,
        List<String> disabledFilters,
        Lateness lateness) {

    /** An API key of a role. Immutable. */
    record ServedKey(String role, short apiKey) {}

    /** The handler counters of one API key; see {@code ServingBundles.KeyAccount}. Immutable. */
    record Tally(long requests, long failures, long errors, long timeNs) {
        static final Tally NONE = new Tally(0, 0, 0, 0);

        Tally plus(Tally other) {
            return new Tally(
                    requests + other.requests, failures + other.failures, errors + other.errors, timeNs + other.timeNs);
        }

        Tally minus(Tally earlier) {
            return new Tally(
                    requests - earlier.requests,
                    failures - earlier.failures,
                    errors - earlier.errors,
                    timeNs - earlier.timeNs);
        }

        /** Unsuccessful requests. A closed connection is recorded as a failure but not as an error. */
        long bad() {
            return Math.max(errors, failures);
        }
    }

    /** The counters of filters. Immutable. */
    record FilterTally(long calls, long faults, long ns) {
        static final FilterTally NONE = new FilterTally(0, 0, 0);

        FilterTally plus(FilterTally other) {
            return new FilterTally(calls + other.calls, faults + other.faults, ns + other.ns);
        }

        FilterTally minus(FilterTally earlier) {
            return new FilterTally(calls - earlier.calls, faults - earlier.faults, ns - earlier.ns);
        }
    }

    /** Requests of the trial's handlers and calls of its filters. */
    long uses() {
        return trialFilters.calls()
                + trial.values().stream().mapToLong(Tally::requests).sum();
    }

    /** The difference between this sample and an earlier one. */
    TrialSample since(TrialSample earlier) {
        return new TrialSample(
                atMs - earlier.atMs,
                minus(trial, earlier.trial),
                minus(previous, earlier.previous),
                trialFilters.minus(earlier.trialFilters),
                previousFilters.minus(earlier.previousFilters),
                disabledFilters,
                new Lateness(lateness.overdue() - earlier.lateness.overdue(), lateness.longestWaitMs()));
    }

    private static Map<ServedKey, Tally> minus(Map<ServedKey, Tally> now, Map<ServedKey, Tally> earlier) {
        Map<ServedKey, Tally> difference = new HashMap<>();
        now.forEach((key, tally) -> difference.put(key, tally.minus(earlier.getOrDefault(key, Tally.NONE))));
        return difference;
    }
}
