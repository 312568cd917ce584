package io.gregor.metadata;

import io.gregor.internal.metadata.BrokerClients;
import io.gregor.internal.node.Configurations;
import io.gregor.internal.node.EngineThread;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.plugin.PluginClasses;
import io.gregor.metadata.internal.ReconfigurableSelector;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.ApiVersions;
import org.apache.kafka.clients.BootstrapConfiguration;
import org.apache.kafka.clients.ManualMetadataUpdater;
import org.apache.kafka.clients.MetadataRecoveryStrategy;
import org.apache.kafka.clients.NetworkClient;
import org.apache.kafka.common.config.internals.BrokerSecurityConfigs;
import org.apache.kafka.common.memory.MemoryPool;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.ChannelBuilder;
import org.apache.kafka.common.network.ChannelBuilders;
import org.apache.kafka.common.network.Selectable;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.common.utils.internals.LogContext;
import org.apache.kafka.server.config.AbstractKafkaConfig;
import org.apache.kafka.server.config.ReplicationConfigs;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.slf4j.Logger;
import org.slf4j.helpers.NOPLogger;

/** Opens Kafka network clients with the settings of the inter-broker listener. Shared: any thread. */
@Component(configurationPid = Configurations.BROKER, configurationPolicy = ConfigurationPolicy.REQUIRE)
public final class NetworkBrokerClients implements BrokerClients {
    private static final int MAX_IN_FLIGHT = 1;
    private static final long RECONNECT_BACKOFF_MS = 50;

    private final NodeConfig node;
    private final Metrics metrics;
    private volatile PluginClasses classes = Utils.class::getClassLoader;

    /** Opens clients with these settings. */
    @Activate
    public NetworkBrokerClients(@Reference NodeConfig node, @Reference Metrics metrics) {
        this.node = node;
        this.metrics = metrics;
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

    @Override
    public NetworkClient open(String name) {
        return open(name, false);
    }

    @Override
    public NetworkClient openQuiet(String name) {
        return open(name, true);
    }

    private NetworkClient open(String name, boolean isQuiet) {
        return open(new ClientSettings(
                isQuiet ? new SilentLogContext() : new LogContext("[" + name + " broker=" + node.nodeId() + "] "),
                Integer.toString(node.nodeId()),
                isQuiet,
                name + "-channel",
                Map.of(),
                RECONNECT_BACKOFF_MS,
                node.values().socketReceiveBufferBytes(),
                MemoryPool.NONE,
                true));
    }

    private NetworkClient open(ClientSettings settings) {
        return EngineThread.call(classes.loader(), () -> client(settings));
    }

    @Override
    public NetworkClient openFetcher(int leaderId, int fetcherId, MemoryPool responses) {
        Map<String, String> tags = new TreeMap<>(
                Map.of("broker-id", Integer.toString(leaderId), "fetcher-id", Integer.toString(fetcherId)));
        return open(new ClientSettings(
                fetcherLog(leaderId, fetcherId),
                "broker-" + node.nodeId() + "-fetcher-" + fetcherId,
                false,
                "replica-fetcher",
                tags,
                0,
                node.values().getInt(ReplicationConfigs.REPLICA_SOCKET_RECEIVE_BUFFER_BYTES_CONFIG),
                responses,
                false));
    }

    /** A client warns at each attempt to connect, while the fetcher reports an outage once. So it has its own logger. */
    private LogContext fetcherLog(int leaderId, int fetcherId) {
        return new LogContext("[ReplicaFetcher replicaId=" + node.nodeId() + ", leaderId=" + leaderId + ", fetcherId="
                + fetcherId + "] ") {
            @Override
            public Logger logger(Class<?> type) {
                return logger("gregor.replica.fetcher.connection");
            }
        };
    }

    private NetworkClient client(ClientSettings settings) {
        AbstractKafkaConfig config = node.values();
        LogContext log = settings.log();
        return new NetworkClient(
                new ReconfigurableSelector(
                        config,
                        settings.isQuiet() ? new Metrics() : metrics,
                        Time.SYSTEM,
                        settings.metricGroup(),
                        settings.metricTags(),
                        channels(config, log),
                        settings.responses(),
                        log),
                new ManualMetadataUpdater(),
                settings.clientId(),
                MAX_IN_FLIGHT,
                settings.reconnectBackoffMs(),
                settings.reconnectBackoffMs(),
                Selectable.USE_DEFAULT_BUFFER_SIZE,
                settings.receiveBufferBytes(),
                config.requestTimeoutMs(),
                config.connectionSetupTimeoutMs(),
                config.connectionSetupTimeoutMaxMs(),
                Time.SYSTEM,
                settings.discoversVersions(),
                new ApiVersions(),
                log,
                MetadataRecoveryStrategy.NONE,
                BootstrapConfiguration.DISABLED,
                false);
    }

    private ChannelBuilder channels(AbstractKafkaConfig config, LogContext log) {
        return ChannelBuilders.clientChannelBuilder(
                node.interBrokerProtocol(),
                JaasContext.Type.SERVER,
                config,
                node.interBrokerListener(),
                config.getString(BrokerSecurityConfigs.SASL_MECHANISM_INTER_BROKER_PROTOCOL_CONFIG),
                Time.SYSTEM,
                log);
    }

    /** Discards all log lines. Immutable. */
    private static final class SilentLogContext extends LogContext {
        @Override
        public Logger logger(Class<?> type) {
            return NOPLogger.NOP_LOGGER;
        }
    }

    /** The settings in which a replica fetcher's client differs from the others. */
    private record ClientSettings(
            LogContext log,
            String clientId,
            boolean isQuiet,
            String metricGroup,
            Map<String, String> metricTags,
            long reconnectBackoffMs,
            int receiveBufferBytes,
            MemoryPool responses,
            boolean discoversVersions) {}
}
