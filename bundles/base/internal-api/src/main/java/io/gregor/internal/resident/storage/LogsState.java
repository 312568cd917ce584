package io.gregor.internal.resident.storage;

import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.storage.IncompleteReplicas;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.storage.internals.log.LogManager;

/**
 * The open logs. They are flushed, cleaned and deleted as usual while the storage bundle is away. Immutable; its parts
 * are not.
 *
 * @param previousBrokerEpoch that of the last clean shutdown
 * @param config the values in effect
 * @param image the last metadata whose topic configs are applied
 */
public record LogsState(
        LogManagerParts parts,
        LogManager manager,
        AtomicReference<Map<TopicIdPartition, IncompleteReplicas.Replica>> incomplete,
        OptionalLong previousBrokerEpoch,
        long brokerEpoch,
        NodeConfig config,
        MetadataImage image) {}
