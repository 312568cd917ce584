package io.gregor.cluster.internal.rollout;

/**
 * The requests of one API in some period. Immutable.
 *
 * @param results the number of responses, or of their partitions
 * @param successes the results without an error
 * @param errors the results with an error, but for those that moving leaders and groups cause
 * @param ns the time of the requests, without the waits that they ask for
 */
record ApiTraffic(long requests, long results, long successes, long errors, long ns) {
    static final ApiTraffic NONE = new ApiTraffic(0, 0, 0, 0, 0);

    ApiTraffic plus(ApiTraffic other) {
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
