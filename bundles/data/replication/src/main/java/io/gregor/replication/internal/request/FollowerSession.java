package io.gregor.replication.internal.request;

import io.gregor.internal.replication.Replicas.SessionFetch;
import io.gregor.replication.internal.partition.BrokerContext;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.server.storage.log.FetchParams;

/**
 * A follower's session, which wakes at appends. Its scan also records that the follower is still caught up. Owned by the
 * thread that serves the session's present fetch.
 */
final class FollowerSession extends SessionCopy {
    private static final long SCAN_INTERVAL_MS = 100;

    /** How often the fetches are added to the topics' meters, which compute their rates at this interval. */
    private static final long METER_INTERVAL_MS = 5_000;

    private final int followerId;
    private final Set<TopicIdPartition> partitions = new HashSet<>();

    private long unmeteredFetches;
    private long meteredMs;
    private long scannedMs;

    FollowerSession(BrokerContext broker, FetchReader reader, FetchParams params, SessionFetch first) {
        super(broker, reader, broker.purgatories().logEndWatchers(), params, first);
        this.followerId = params.replicaId;
        this.meteredMs = broker.time().hiResClockMs();
        this.scannedMs = meteredMs;
        all().forEach(partition -> partitions.add(partition.fetch().partition()));
    }

    /** Its partitions never change, so that other threads may compare them. */
    @Override
    boolean update(FetchParams params, SessionFetch next) {
        return next.forgotten().isEmpty()
                && partitions.containsAll(next.changed().keySet())
                && super.update(params, next);
    }

    @Override
    boolean beginFetch(FetchParams params, SessionFetch fetch) {
        unmeteredFetches++;
        long nowMs = broker.time().hiResClockMs();
        if (nowMs - scannedMs >= Math.min(SCAN_INTERVAL_MS, broker.maxLagMs() / 10)) {
            scannedMs = nowMs;
            scan(broker.time().milliseconds());
        }
        if (nowMs - meteredMs >= METER_INTERVAL_MS) {
            meteredMs = nowMs;
            meter();
        }
        return true;
    }

    @Override
    boolean isIdle(SessionPartition partition) {
        return partition.isReplicated();
    }

    private void scan(long fetchTimeMs) {
        for (SessionPartition partition : all()) {
            if (!partition.markIfReplicated(fetchTimeMs)) {
                activate(partition);
            }
        }
    }

    /** As in Kafka, a fetch counts once for each partition of the session. */
    private void meter() {
        Map<String, Integer> ledCounts = new HashMap<>();
        for (SessionPartition partition : all()) {
            if (partition.isLed()) {
                ledCounts.merge(partition.fetch().partition().topic(), 1, Integer::sum);
            }
        }
        ledCounts.forEach((topic, count) -> reader.markRequests(topic, count * unmeteredFetches));
        unmeteredFetches = 0;
    }

    /** Whether the other session has ended, since a follower fetches a partition in one session at a time. */
    boolean supersedes(SessionCopy other) {
        return other instanceof FollowerSession earlier
                && followerId == earlier.followerId
                && !Collections.disjoint(partitions, earlier.partitions);
    }

    @Override
    void close() {
        super.close();
        meter();
    }
}
