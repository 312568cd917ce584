package io.gregor.replication.internal.fetcher;

import org.apache.kafka.common.Node;

/**
 * Identifies a fetcher thread. Immutable.
 *
 * @param leader the leader's id and inter-broker address
 * @param number from 0 to {@code num.replica.fetchers} - 1
 */
public record FetcherId(Node leader, int number) {
    /** Also the {@code clientId} of the thread's metrics. */
    String threadName() {
        return "ReplicaFetcherThread-" + number + "-" + leader.id();
    }
}
