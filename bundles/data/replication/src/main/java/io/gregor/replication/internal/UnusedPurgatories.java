package io.gregor.replication.internal;

import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.Role;
import io.gregor.internal.storage.RemoteLogs;
import io.gregor.replication.internal.partition.Purgatories;
import io.gregor.replication.internal.request.RemoteOffsetLookup;
import io.gregor.replication.internal.request.RemoteReads;
import org.jspecify.annotations.Nullable;

/** Registers the metrics of the purgatories that a Kafka broker has and this one does not use. Immutable. */
final class UnusedPurgatories {
    private UnusedPurgatories() {}

    static void register(NodeConfig node, @Nullable RemoteLogs remote, Purgatories purgatories) {
        if (remote == null) {
            purgatories.registerUnused(RemoteOffsetLookup.PURGATORY, node.nodeId());
            purgatories.registerUnused(RemoteReads.PURGATORY, node.nodeId());
        }
        if (!node.roles().contains(Role.CONTROLLER)) {
            purgatories.registerUnused("AlterAcls", node.nodeId());
        }
    }
}
