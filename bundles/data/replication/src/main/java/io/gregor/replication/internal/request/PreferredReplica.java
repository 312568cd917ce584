package io.gregor.replication.internal.request;

import io.gregor.replication.internal.partition.BrokerContext;
import io.gregor.replication.internal.partition.Partition;
import java.util.HashSet;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.replica.ClientMetadata;
import org.apache.kafka.common.replica.PartitionView;
import org.apache.kafka.common.replica.RackAwareReplicaSelector;
import org.apache.kafka.common.replica.ReplicaSelector;
import org.apache.kafka.common.replica.ReplicaView;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.server.replica.Replica;
import org.apache.kafka.server.replica.ReplicaState;
import org.apache.kafka.server.storage.log.FetchParams;
import org.apache.kafka.storage.internals.log.FetchDataInfo;
import org.apache.kafka.storage.internals.log.LogOffsetMetadata;
import org.apache.kafka.storage.internals.log.LogReadResult;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the replica selector from which replica a consumer should read (KIP-392). Only the leader selects. If the
 * selector throws, the leader serves the consumer. Shared: any thread.
 */
final class PreferredReplica {
    private static final Logger LOGGER = LoggerFactory.getLogger(PreferredReplica.class);

    private final BrokerContext broker;
    private final Supplier<@Nullable ReplicaSelector> selectors;
    private final Set<String> failedSelectors = ConcurrentHashMap.newKeySet();

    PreferredReplica(BrokerContext broker, Supplier<@Nullable ReplicaSelector> selectors) {
        this.broker = broker;
        this.selectors = selectors;
    }

    boolean isPlugin() {
        ReplicaSelector selector = selectors.get();
        return selector != null && selector.getClass() != RackAwareReplicaSelector.class;
    }

    /** A result without records that names a follower; null if this broker serves the fetch. */
    @Nullable
    LogReadResult redirect(Partition partition, FetchParams params, FetchRequest.PartitionData request) {
        ReplicaSelector selector = selectors.get();
        if (selector == null
                || params.fetchOnlyLeader()
                || params.clientMetadata.isEmpty()
                || !partition.leadership().isLocal()) {
            return null;
        }
        UnifiedLog log =
                partition.logFor(request.currentLeaderEpoch.orElse(RecordBatch.NO_PARTITION_LEADER_EPOCH), false);
        ClientMetadata client = params.clientMetadata.get();
        PartitionView candidates =
                candidates(partition, log, new ListenerName(client.listenerName()), request.fetchOffset);
        int selected = select(selector, partition.topicPartition(), client, candidates);
        if (selected == broker.id() || selected == Node.noNode().id()) {
            return null;
        }
        return new LogReadResult(
                new FetchDataInfo(LogOffsetMetadata.UNKNOWN_OFFSET_METADATA, MemoryRecords.EMPTY),
                Optional.empty(),
                log.highWatermark(),
                log.logStartOffset(),
                log.logEndOffset(),
                request.logStartOffset,
                broker.time().milliseconds(),
                OptionalLong.of(log.lastStableOffset()),
                OptionalInt.of(selected),
                Errors.NONE);
    }

    /** The leader, and the live members of the ISR that have the offset and the client's listener. */
    private PartitionView candidates(Partition partition, UnifiedLog log, ListenerName listener, long offset) {
        long nowMs = broker.time().milliseconds();
        Node local = broker.metadata().getAliveBrokerNode(broker.id(), listener).orElse(Node.noNode());
        ReplicaView leader = new ReplicaView.DefaultReplicaView(local, log.logEndOffset(), 0);
        Set<ReplicaView> views = new HashSet<>();
        views.add(leader);
        for (int id : partition.replicas().isr()) {
            Replica follower = partition.replicas().remote(id);
            ReplicaState known = follower == null ? null : follower.stateSnapshot();
            if (known != null && known.logStartOffset() <= offset && offset <= known.logEndOffset()) {
                long sinceCaughtUpMs = nowMs - known.lastCaughtUpTimeMs();
                broker.metadata()
                        .getAliveBrokerNode(id, listener)
                        .map(node -> new ReplicaView.DefaultReplicaView(node, known.logEndOffset(), sinceCaughtUpMs))
                        .ifPresent(views::add);
            }
        }
        return new PartitionView.DefaultPartitionView(views, leader);
    }

    private int select(
            ReplicaSelector selector, TopicPartition partition, ClientMetadata client, PartitionView candidates) {
        try {
            return selector.select(partition, client, candidates)
                    .map(view -> view.endpoint().id())
                    .orElse(broker.id());
        } catch (RuntimeException | LinkageError fault) {
            String name = selector.getClass().getName();
            if (failedSelectors.add(name)) {
                LOGGER.error(
                        "replica selector failed, so the leader serves the consumer (logged once): selector={} partition={}",
                        name,
                        partition,
                        fault);
            }
            return broker.id();
        }
    }
}
