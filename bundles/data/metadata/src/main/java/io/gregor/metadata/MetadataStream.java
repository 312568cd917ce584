package io.gregor.metadata;

import io.gregor.internal.handover.Handover;
import io.gregor.internal.handover.Slot;
import io.gregor.internal.metadata.MetadataFeed;
import io.gregor.internal.node.EngineThread;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.resident.metadata.MetadataLoaderState;
import io.gregor.metadata.internal.MetadataPipeline;
import io.gregor.shared.services.ServiceRegistrations;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.metadata.KRaftMetadataCache;
import org.apache.kafka.raft.RaftClient;
import org.apache.kafka.raft.RaftManager;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.apache.kafka.server.config.ServerConfigs;
import org.apache.kafka.server.metrics.NodeMetrics;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/**
 * Runs the metadata loader, which turns committed Raft records into images on its own thread. Registers the services
 * MetadataFeed and KRaftMetadataCache ({@code view=applied}). The credentials, the ACLs and that cache are updated
 * before any publisher of the feed is called. Immutable.
 */
@Component(service = {})
public final class MetadataStream {
    private final ServiceRegistrations services;
    private final NodeMetrics nodeMetrics;
    private final MetadataPipeline pipeline;
    private final Slot<MetadataLoaderState> slot;
    private final MetadataLoaderState state;

    /** Starts the loader and registers the services. */
    @Activate
    public MetadataStream(
            BundleContext context,
            @Reference Handover handover,
            @Reference NodeConfig config,
            @Reference Metrics metrics,
            @Reference CountedHealth health,
            @Reference Credentials credentials,
            @Reference AclFeed acls,
            @Reference RaftManager<ApiMessageAndVersion> raft) {
        this.slot = handover.slot(MetadataLoaderState.class);
        RaftClient<ApiMessageAndVersion> client = raft.client();
        services = new ServiceRegistrations(context);
        nodeMetrics = new NodeMetrics(
                metrics, config.values().getBoolean(ServerConfigs.UNSTABLE_FEATURE_VERSIONS_ENABLE_CONFIG));
        Optional<MetadataLoaderState> left = slot.left();
        state = left.orElseGet(() -> EngineThread.call(
                () -> MetadataPipeline.build(config, client, health, health.snapshotsDisabled(), acls.publisher())));
        pipeline = new MetadataPipeline(state, health);
        if (left.isPresent()) {
            pipeline.resume(acls.publisher());
        } else {
            pipeline.start(credentials.publishers(), client).exceptionally(fault -> {
                health.loading().handleFault("the first metadata publishers could not be installed", fault);
                return null;
            });
        }
        slot.taken();
        services.add(KRaftMetadataCache.class, state.cache(), Map.of("view", "applied"));
        services.add(MetadataFeed.class, pipeline);
    }

    /** Unregisters the services and, unless the node runs on, stops the loader. */
    @Deactivate
    void deactivate() {
        services.close();
        slot.leave(state, pipeline::close);
        Utils.closeQuietly(nodeMetrics, "node metrics");
    }
}
