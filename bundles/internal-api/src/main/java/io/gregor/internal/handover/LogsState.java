package io.gregor.internal.handover;

import io.gregor.internal.logs.LogManagerParts;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.storage.IncompleteReplicas;
import java.util.OptionalLong;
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
        IncompleteReplicas incomplete,
        OptionalLong previousBrokerEpoch,
        long brokerEpoch,
        NodeConfig config,
        MetadataImage image) {}
