package io.gregor.replication.internal.fetcher;

import io.gregor.replication.internal.partition.BrokerContext;
import java.util.function.LongSupplier;
import org.apache.kafka.server.quota.ReplicaQuota;

/**
 * What all replica fetchers of a broker share. Immutable.
 *
 * @param brokerEpoch this broker's epoch; -1 until it is registered
 * @param quota {@code follower.replication.throttled.rate}
 */
public record FetcherContext(BrokerContext broker, LongSupplier brokerEpoch, ReplicaQuota quota, FetcherConfig config) {
    /** A time for delays, which does not jump with the wall clock. */
    long nowMs() {
        return broker.time().hiResClockMs();
    }
}
