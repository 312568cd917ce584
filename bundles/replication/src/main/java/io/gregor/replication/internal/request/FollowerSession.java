package io.gregor.replication.internal.request;

import io.gregor.internal.replication.Replicas.PartitionFetch;
import io.gregor.internal.replication.Replicas.SessionFetch;
import io.gregor.replication.internal.partition.BrokerContext;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.requests.FetchMetadata;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.server.purgatory.DelayedOperationKey;
import org.apache.kafka.server.purgatory.TopicPartitionOperationKey;
import org.apache.kafka.server.storage.log.FetchParams;
import org.apache.kafka.server.storage.log.FetchPartitionData;

/**
 * The partitions of one follower's fetch session, of which a fetch reads only the active ones. Owned by the thread that
 * serves the session's present fetch; any thread reports a changed log.
 *
 * <pre>
 *   active ──▶ idle     after a response, see {@link SessionPartition}
 *   idle ──▶ active     the request names it, its log reports a change, or the scan finds one
 * </pre>
 *
 * <p>The scan checks all partitions, for changes that no log reports: retention, the ISR, a move between directories.
 * It also records that the follower is still caught up.
 */
final class FollowerSession implements DelayedOperationKey {
    private static final long SCAN_INTERVAL_MS = 100;

    /** How often the fetches are added to the topics' meters, which compute their rates at this interval. */
    private static final long METER_INTERVAL_MS = 5_000;

    private final BrokerContext broker;
    private final FetchReader reader;
    private final int replicaId;
    private final long replicaEpoch;
    private final Map<TopicIdPartition, SessionPartition> all = new LinkedHashMap<>();
    private final Set<SessionPartition> active = new LinkedHashSet<>();

    /** Holds each partition at most once. */
    private final Queue<SessionPartition> changed = new ConcurrentLinkedQueue<>();

    private boolean hasUnknownTopics;
    private int epoch;
    private long unmeteredFetches;
    private long meteredMs;
    private volatile long scannedMs;

    FollowerSession(BrokerContext broker, FetchReader reader, FetchParams params, SessionFetch first) {
        this.broker = broker;
        this.reader = reader;
        this.replicaId = params.replicaId;
        this.replicaEpoch = params.replicaEpoch;
        this.epoch = first.metadata().epoch();
        this.meteredMs = broker.time().hiResClockMs();
        this.scannedMs = meteredMs;
        first.context().foreachPartition(this::add);
    }

    private void add(TopicIdPartition id, FetchRequest.PartitionData request) {
        SessionPartition partition = new SessionPartition(new PartitionFetch(id, request), this::logChanged);
        all.put(id, partition);
        active.add(partition);
        hasUnknownTopics |= id.topic() == null;
        broker.purgatories().watchLog(new TopicPartitionOperationKey(id), partition);
    }

    private void logChanged(SessionPartition partition) {
        if (partition.markQueued()) {
            changed.add(partition);
        }
        broker.purgatories().fetches().checkAndComplete(this);
    }

    /** Applies the session's next request. Returns false if it is another request, or has other partitions. */
    boolean update(FetchParams params, SessionFetch next) {
        epoch = FetchMetadata.nextEpoch(epoch);
        if (next.metadata().epoch() != epoch
                || next.forgets()
                || hasUnknownTopics
                || params.replicaId != replicaId
                || params.replicaEpoch != replicaEpoch) {
            return false;
        }
        for (var request : next.changed().entrySet()) {
            SessionPartition partition = all.get(request.getKey());
            if (partition == null) {
                return false;
            }
            partition.update(request.getValue());
            active.add(partition);
        }
        return true;
    }

    /** Counts a fetch, and scans the partitions if that is due. */
    void beginFetch() {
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
    }

    private void scan(long fetchTimeMs) {
        for (SessionPartition partition : all.values()) {
            if (!partition.markIfIdle(fetchTimeMs)) {
                active.add(partition);
            }
        }
    }

    /** As in Kafka, a fetch counts once for each partition of the session. */
    private void meter() {
        Map<String, Integer> partitionCounts = new HashMap<>();
        all.forEach((id, partition) -> {
            if (partition.isLed()) {
                partitionCounts.merge(id.topic(), 1, Integer::sum);
            }
        });
        partitionCounts.forEach((topic, count) -> reader.markRequests(topic, count * unmeteredFetches));
        unmeteredFetches = 0;
    }

    /** The partitions to read, in order. */
    List<SessionPartition> active() {
        for (SessionPartition next = changed.poll(); next != null; next = changed.poll()) {
            next.markDequeued();
            active.add(next);
        }
        return new ArrayList<>(active);
    }

    /** A partition that got records moves to the end, so that full responses starve no partition. */
    void sent(SessionPartition partition, FetchPartitionData response) {
        partition.sent(response);
        if (response.records.sizeInBytes() > 0) {
            active.remove(partition);
            active.add(partition);
        } else if (partition.isIdle()) {
            active.remove(partition);
        }
    }

    /** Whether the other session has ended, since a follower fetches a partition in one session at a time. */
    boolean supersedes(FollowerSession other) {
        return replicaId == other.replicaId && !Collections.disjoint(all.keySet(), other.all.keySet());
    }

    /** Whether no fetch has begun for about this long. Any thread may ask. */
    boolean isUnusedFor(long ms) {
        return broker.time().hiResClockMs() - scannedMs > ms;
    }

    void close() {
        all.forEach((id, partition) -> broker.purgatories().unwatchLog(new TopicPartitionOperationKey(id), partition));
        meter();
    }

    @Override
    public String keyLabel() {
        return "follower-" + replicaId;
    }
}
