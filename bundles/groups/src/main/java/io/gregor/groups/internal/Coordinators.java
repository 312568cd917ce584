package io.gregor.groups.internal;

import io.gregor.internal.metadata.CoordinatorSubscriber;
import io.gregor.internal.replication.CoordinatorLogLoader;
import io.gregor.internal.replication.CoordinatorWriter;
import io.gregor.internal.replication.Replicas;
import io.gregor.internal.replication.TicklessTimer;
import io.gregor.internal.transactions.TransactionVerification;
import java.util.Optional;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.internals.Plugin;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.coordinator.group.GroupConfigManager;
import org.apache.kafka.coordinator.group.GroupCoordinatorConfig;
import org.apache.kafka.coordinator.group.GroupCoordinatorRecordSerde;
import org.apache.kafka.coordinator.group.GroupCoordinatorService;
import org.apache.kafka.coordinator.group.metrics.GroupCoordinatorMetrics;
import org.apache.kafka.coordinator.group.metrics.GroupCoordinatorRuntimeMetrics;
import org.apache.kafka.coordinator.share.ShareCoordinatorConfig;
import org.apache.kafka.coordinator.share.ShareCoordinatorRecordSerde;
import org.apache.kafka.coordinator.share.ShareCoordinatorService;
import org.apache.kafka.coordinator.share.metrics.ShareCoordinatorMetrics;
import org.apache.kafka.coordinator.share.metrics.ShareCoordinatorRuntimeMetrics;
import org.apache.kafka.server.authorizer.Authorizer;
import org.apache.kafka.server.metrics.KafkaYammerMetrics;
import org.apache.kafka.server.share.persister.Persister;
import org.apache.kafka.server.util.PartitionMetadataClient;

/**
 * Builds Kafka's coordinators and their threads on top of this broker's replicas. The caller starts them. Shutting a
 * coordinator down closes everything that was created for it here. Immutable.
 *
 * @param live a view of the current settings
 */
public record Coordinators(int nodeId, AbstractConfig live, Metrics metrics, Replicas replicas) {
    /**
     * The dependencies of the group coordinator. The coordinator's owner closes them.
     *
     * @param persister stores the state of share groups
     * @param authorizer decides which topics of a regular expression subscription a member may see
     * @param endOffsets looks up the end offsets of partitions
     * @param verification verifies the transactions that commit offsets
     */
    public record GroupParts(
            GroupConfigManager configs,
            Persister persister,
            Plugin<Authorizer> authorizer,
            PartitionMetadataClient endOffsets,
            TransactionVerification verification) {}

    /** A coordinator, and the adapter through which it must get its metadata changes. */
    public record Built<T>(T coordinator, CoordinatorSubscriber.Coordinator adapter) {}

    /** Builds the group coordinator, which serves all group types. */
    public Built<GroupCoordinatorService> groups(GroupParts parts) {
        GroupCoordinatorConfig config = new GroupCoordinatorConfig(live);
        var loader =
                CoordinatorLogLoader.of(replicas, new GroupCoordinatorRecordSerde(), config.offsetsLoadBufferSize());
        GroupCoordinatorService coordinator = new GroupCoordinatorService.Builder(nodeId, config)
                .withTime(Time.SYSTEM)
                .withTimer(TicklessTimer.withReaper("group-coordinator"))
                .withLoader(loader)
                .withWriter(new ReplicaWriter(replicas, parts.verification()))
                .withCoordinatorRuntimeMetrics(new GroupCoordinatorRuntimeMetrics(metrics))
                .withGroupCoordinatorMetrics(new GroupCoordinatorMetrics(KafkaYammerMetrics.defaultRegistry(), metrics))
                .withGroupConfigManager(parts.configs())
                .withPersister(parts.persister())
                .withAuthorizerPlugin(Optional.of(parts.authorizer()))
                .withPartitionMetadataClient(parts.endOffsets())
                .build();
        return new Built<>(coordinator, loader.before(new GroupCoordinatorAdapter(coordinator)));
    }

    /** Builds the share coordinator, which stores the state of share partitions (KIP-932). */
    public Built<ShareCoordinatorService> shares() {
        ShareCoordinatorConfig config = new ShareCoordinatorConfig(live);
        var loader = CoordinatorLogLoader.of(
                replicas, new ShareCoordinatorRecordSerde(), config.shareCoordinatorLoadBufferSize());
        ShareCoordinatorService coordinator = new ShareCoordinatorService.Builder(nodeId, config)
                .withTime(Time.SYSTEM)
                .withTimer(TicklessTimer.withReaper("share-coordinator"))
                .withLoader(loader)
                .withWriter(new CoordinatorWriter(replicas, CoordinatorWriter.ACKS_LEADER))
                .withCoordinatorRuntimeMetrics(new ShareCoordinatorRuntimeMetrics(metrics))
                .withCoordinatorMetrics(new ShareCoordinatorMetrics(metrics))
                .build();
        return new Built<>(coordinator, loader.before(new ShareCoordinatorAdapter(coordinator)));
    }
}
