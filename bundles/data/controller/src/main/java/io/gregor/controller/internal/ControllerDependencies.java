package io.gregor.controller.internal;

import io.gregor.internal.metadata.ControllerChannels;
import io.gregor.internal.metadata.MetadataFeed;
import io.gregor.internal.metadata.MetadataHealth;
import io.gregor.internal.metadata.QuorumMember;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.NodeIdentity;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.common.security.token.delegation.internals.DelegationTokenCache;
import org.apache.kafka.raft.RaftClient;
import org.apache.kafka.server.common.ApiMessageAndVersion;

/**
 * The dependencies of the quorum controller. Immutable.
 *
 * @param tokens the delegation tokens in the metadata
 * @param topicDefaults the current defaults, by topic config name
 * @param policies the operator's policies
 */
public record ControllerDependencies(
        NodeConfig config,
        NodeIdentity identity,
        MetadataHealth health,
        MetadataFeed feed,
        ControllerChannels channels,
        QuorumMember quorum,
        RaftClient<ApiMessageAndVersion> raft,
        DelegationTokenCache tokens,
        Supplier<Map<String, Object>> topicDefaults,
        ConfigPolicies policies) {}
