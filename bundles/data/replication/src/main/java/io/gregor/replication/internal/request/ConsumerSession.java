package io.gregor.replication.internal.request;

import io.gregor.internal.replication.Replicas.SessionFetch;
import io.gregor.replication.internal.partition.BrokerContext;
import io.gregor.replication.internal.partition.Partitions;
import org.apache.kafka.server.storage.log.FetchParams;

/**
 * A consumer's session, which wakes when a high watermark moves. Each fetch scans it, because a producer can have its
 * acknowledgement before the log has reported the change. Owned by the thread that serves the session's present fetch.
 */
final class ConsumerSession extends SessionCopy {
    /** For what no scan sees: a replica selector's new choice. */
    private static final long FULL_READ_INTERVAL_MS = 5_000;

    private final Partitions partitions;

    private long fullReadMs;

    ConsumerSession(
            BrokerContext broker, Partitions partitions, FetchReader reader, FetchParams params, SessionFetch first) {
        super(broker, reader, broker.purgatories().highWatermarkWatchers(), params, first);
        this.partitions = partitions;
        this.fullReadMs = broker.time().hiResClockMs();
    }

    @Override
    boolean beginFetch(FetchParams params, SessionFetch fetch) {
        if (!scan(params) || !fetch.arePlain().test(partitionCounts().keySet())) {
            all().forEach(this::activate);
            return false;
        }
        partitionCounts().forEach(reader::markRequests);
        return true;
    }

    /** Returns whether all partitions are on this broker. */
    private boolean scan(FetchParams params) {
        long nowMs = broker.time().hiResClockMs();
        boolean readsAll = nowMs - fullReadMs >= FULL_READ_INTERVAL_MS;
        if (readsAll) {
            fullReadMs = nowMs;
        }
        boolean servesAsFollower =
                !params.fetchOnlyLeader() && !broker.metadata().isBrokerShuttingDown(broker.id());
        for (SessionPartition partition : all()) {
            if (readsAll || !isIdle(partition) || !(servesAsFollower || partition.isLed())) {
                if (partitions.online(partition.fetch().partition().topicPartition()) == null) {
                    return false;
                }
                activate(partition);
            }
        }
        return true;
    }

    @Override
    boolean isIdle(SessionPartition partition) {
        return partition.isConsumed();
    }
}
