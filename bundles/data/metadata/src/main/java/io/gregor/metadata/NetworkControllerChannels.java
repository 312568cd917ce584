package io.gregor.metadata;

import io.gregor.internal.metadata.ControllerChannels;
import io.gregor.internal.metadata.ControllerConnections;
import io.gregor.internal.node.EngineThread;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.Role;
import io.gregor.internal.plugin.PluginClasses;
import io.gregor.internal.transport.ListenersOpen;
import io.gregor.metadata.internal.ControllerChannel;
import io.gregor.metadata.internal.DeferredControllerChannel;
import io.gregor.metadata.internal.OutgoingSecurity;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.ChannelBuilder;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.raft.RaftManager;
import org.apache.kafka.server.RaftControllerNodeProvider;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.apache.kafka.server.common.NodeToControllerChannelManager;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;

/**
 * Opens Kafka's channels to the current Raft leader. They use the network even if this node is the leader.
 * Shared: any thread.
 */
@Component
public final class NetworkControllerChannels implements ControllerChannels, ControllerConnections {
    private final NodeConfig config;
    private final Metrics metrics;
    private final OutgoingSecurity security;
    private final RaftControllerNodeProvider controllers;
    private final CompletableFuture<Void> ownListenersOpen = new CompletableFuture<>();
    private volatile PluginClasses classes = Utils.class::getClassLoader;

    /** Uses the Raft client to find the active controller. */
    @Activate
    public NetworkControllerChannels(
            @Reference NodeConfig config,
            @Reference Metrics metrics,
            @Reference OutgoingSecurity security,
            @Reference RaftManager<ApiMessageAndVersion> raft) {
        this.config = config;
        this.metrics = metrics;
        this.security = security;
        controllers = RaftControllerNodeProvider.create(raft, config.values());
    }

    /**
     * This service is registered before NodeConfig, so it is bound before its first use. It is kept after unbinding,
     * because the classes that it has found stay usable.
     */
    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    void bindClasses(PluginClasses service) {
        classes = service;
    }

    void unbindClasses(PluginClasses removed) {}

    @Reference(
            target = "(role=controller)",
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC)
    void bindOpen(ListenersOpen open) {
        ownListenersOpen.complete(null);
    }

    /** Does nothing: after the start, the channels retry as they do for any other controller. */
    void unbindOpen(ListenersOpen closed) {}

    @Override
    public ChannelBuilder channelBuilder() {
        return security.channels();
    }

    @Override
    public ChannelBuilder channelBuilder(SecurityProtocol protocol) {
        return security.channels(_ -> protocol);
    }

    @Override
    public Object credentials() {
        return security.credentials();
    }

    @Override
    public NodeToControllerChannelManager channel(Role role, String name, long retryTimeoutMs) {
        NodeToControllerChannelManager channel = EngineThread.call(
                classes.loader(),
                () -> new ControllerChannel(security, controllers, metrics, role, name, retryTimeoutMs));
        return config.roles().contains(Role.CONTROLLER)
                ? new DeferredControllerChannel(channel, ownListenersOpen)
                : channel;
    }
}
