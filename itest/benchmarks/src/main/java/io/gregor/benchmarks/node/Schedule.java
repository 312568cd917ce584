package io.gregor.benchmarks.node;

/**
 * When each request of an open loop is due, and on which connection it goes. Immutable.
 *
 * @param requests the number of requests; they have the indexes from 0
 */
record Schedule(long startNs, int perSecond, int requests, int connections) {
    long dueNs(int index) {
        return startNs + index * 1_000_000_000L / perSecond;
    }

    int connection(int index) {
        return index % connections;
    }

    /** The index of the request that a connection's n-th response, from 0, answers. */
    int index(int connection, int response) {
        return response * connections + connection;
    }

    /** Counts from the time when the request was due, so a stall shows in all requests that it has held up. */
    long latencyNs(int index, long answeredNs) {
        return answeredNs - dueNs(index);
    }

    /** The first tenth is a lead-in. */
    boolean isMeasured(int index) {
        return index >= requests / 10;
    }
}
