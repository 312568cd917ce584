package io.gregor.cluster.internal.judge;

/**
 * The requests of one API in some period. Immutable.
 *
 * @param results the number of responses, or of their partitions
 * @param successes the results without an error
 * @param errors the results with an error, but for those that moving leaders and groups cause
 * @param ns the time of the requests, without the waits that they ask for
 */
public record ApiTraffic(long requests, long results, long successes, long errors, long ns) {
    public static final ApiTraffic NONE = new ApiTraffic(0, 0, 0, 0, 0);

    public ApiTraffic plus(ApiTraffic other) {
        return new ApiTraffic(
                requests + other.requests,
                results + other.results,
                successes + other.successes,
                errors + other.errors,
                ns + other.ns);
    }

    ApiTraffic minus(ApiTraffic other) {
        return new ApiTraffic(
                requests - other.requests,
                results - other.results,
                successes - other.successes,
                errors - other.errors,
                ns - other.ns);
    }

    double meanMs() {
        return ns / 1e6 / Math.max(1, requests);
    }

    double errorRate() {
        return (double) errors / Math.max(1, results);
    }

    double successRate() {
        return (double) successes / Math.max(1, results);
    }
}
