package io.gregor.replication.internal.request;

import io.gregor.internal.replication.Replicas.PartitionFetch;
import io.gregor.internal.replication.Replicas.SessionFetch;
import io.gregor.replication.internal.partition.BrokerContext;
import io.gregor.replication.internal.partition.Watchers;
import java.util.ArrayList;
import java.util.Collection;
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
 * The partitions of one fetch session, of which a fetch reads only the active ones. Owned by the thread that serves the
 * session's present fetch; any thread reports a changed log.
 *
 * <pre>
 *   active ──▶ idle     after a response, if another read would tell neither side anything
 *   idle ──▶ active     the request names it, its log reports a change, or a scan finds one
 * </pre>
 */
abstract sealed class SessionCopy implements DelayedOperationKey permits ConsumerSession, FollowerSession {
    final BrokerContext broker;
    final FetchReader reader;

    private final Watchers watchers;
    private final int replicaId;
    private final long replicaEpoch;
    private final Map<TopicIdPartition, SessionPartition> all = new LinkedHashMap<>();
    private final Set<SessionPartition> active = new LinkedHashSet<>();

    /** Topics of unknown ids count under null. */
    private final Map<String, Integer> partitionCounts = new HashMap<>();

    /** Holds each partition at most once. */
    private final Queue<SessionPartition> changed = new ConcurrentLinkedQueue<>();

    private int epoch;
    private volatile long usedMs;

    SessionCopy(BrokerContext broker, FetchReader reader, Watchers watchers, FetchParams params, SessionFetch first) {
        this.broker = broker;
        this.reader = reader;
        this.watchers = watchers;
        this.replicaId = params.replicaId;
        this.replicaEpoch = params.replicaEpoch;
        this.epoch = first.metadata().epoch();
        this.usedMs = broker.time().hiResClockMs();
        first.context().foreachPartition(this::put);
    }

    /**
     * Counts a fetch, and activates the partitions with changes that no log reports: retention, the ISR, a move between
     * directories. Returns false if the fetch must do without this copy.
     */
    abstract boolean beginFetch(FetchParams params, SessionFetch fetch);

    abstract boolean isIdle(SessionPartition partition);

    private void put(TopicIdPartition id, FetchRequest.PartitionData request) {
        SessionPartition partition = all.get(id);
        if (partition == null) {
            partition = new SessionPartition(new PartitionFetch(id, request), this::logChanged);
            all.put(id, partition);
            partitionCounts.merge(id.topic(), 1, Integer::sum);
            watchers.add(new TopicPartitionOperationKey(id), partition);
        } else {
            partition.update(request);
        }
        active.add(partition);
    }

    private boolean forget(TopicIdPartition id) {
        SessionPartition partition = all.remove(id);
        if (partition != null) {
            active.remove(partition);
            partitionCounts.computeIfPresent(id.topic(), (topic, count) -> count == 1 ? null : count - 1);
            watchers.remove(new TopicPartitionOperationKey(id), partition);
        }
        return partition != null;
    }

    /** If the partition is queued already, a check of the waiting fetch is still to come, or none waits. */
    private void logChanged(SessionPartition partition) {
        if (partition.markQueued()) {
            changed.add(partition);
            broker.purgatories().fetches().checkAndComplete(this);
        }
    }

    /** Applies the session's next request. Returns false if it is another request, or the copy may now differ. */
    boolean update(FetchParams params, SessionFetch next) {
        epoch = FetchMetadata.nextEpoch(epoch);
        if (next.metadata().epoch() != epoch || params.replicaId != replicaId || params.replicaEpoch != replicaEpoch) {
            return false;
        }
        usedMs = broker.time().hiResClockMs();
        activateChanged();
        next.changed().forEach(this::put);
        for (TopicIdPartition id : next.forgotten()) {
            if (id.topic() == null || !forget(id)) {
                return false;
            }
        }
        return !partitionCounts.containsKey(null);
    }

    /** By the names of their topics. */
    final Map<String, Integer> partitionCounts() {
        return partitionCounts;
    }

    final Collection<SessionPartition> all() {
        return all.values();
    }

    final void activate(SessionPartition partition) {
        active.add(partition);
    }

    /** The partitions to read, in order. */
    final List<SessionPartition> active() {
        activateChanged();
        return new ArrayList<>(active);
    }

    private void activateChanged() {
        for (SessionPartition next = changed.poll(); next != null; next = changed.poll()) {
            next.markDequeued();
            if (next.equals(all.get(next.fetch().partition()))) { // or it was forgotten meanwhile
                active.add(next);
            }
        }
    }

    /** A partition that got records moves to the end, so that full responses starve no partition. */
    final void sent(SessionPartition partition, FetchPartitionData response) {
        partition.sent(response);
        if (response.records.sizeInBytes() > 0) {
            active.remove(partition);
            active.add(partition);
        } else if (isIdle(partition)) {
            active.remove(partition);
        }
    }

    /** Whether no fetch has begun for this long. Any thread may ask. */
    final boolean isUnusedFor(long ms) {
        return broker.time().hiResClockMs() - usedMs > ms;
    }

    void close() {
        all.forEach((id, partition) -> watchers.remove(new TopicPartitionOperationKey(id), partition));
    }

    @Override
    public final String keyLabel() {
        return "session-of-" + replicaId;
    }
}
