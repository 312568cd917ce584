package io.gregor.cluster;

import io.gregor.cluster.internal.call.CallReceiver;
import io.gregor.cluster.internal.call.CallSender;
import io.gregor.cluster.internal.call.ClusterSecret;
import io.gregor.cluster.internal.call.Members;
import io.gregor.cluster.internal.call.OperationServices;
import io.gregor.cluster.internal.call.SelectorLink;
import io.gregor.internal.change.LiveConfig;
import io.gregor.internal.cluster.ClusterNode;
import io.gregor.internal.cluster.Peers;
import io.gregor.internal.node.EngineThread;
import io.gregor.internal.node.GregorConfigs;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.NodeIdentity;
import io.gregor.internal.node.Role;
import io.gregor.internal.node.SecretValues;
import io.gregor.internal.plugin.PluginClasses;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.internals.BrokerSecurityConfigs;
import org.apache.kafka.common.network.ChannelBuilder;
import org.apache.kafka.common.network.ChannelBuilders;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;
import org.apache.kafka.metadata.KRaftMetadataCache;
import org.apache.kafka.raft.KRaftConfigs;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/** Calls other nodes over the listeners between nodes. It has no thread and no connection while idle. Shared: any thread. */
@Component(service = {Peers.class, NetworkPeers.class})
public final class NetworkPeers implements Peers {
    private static final long IDLE_THREAD_SECONDS = 10;

    private final LiveConfig live;
    private final KRaftMetadataCache metadata;
    private final PluginClasses classes;
    private final CallSender sender;

    /** The connection limits bound the calls that arrive, because a connection has one request in flight. */
    private final ExecutorService threads = new ThreadPoolExecutor(
            0,
            Integer.MAX_VALUE,
            IDLE_THREAD_SECONDS,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            EngineThread.daemons("gregor-call-"));

    /** Takes the secret from the static configuration, which no request can change. */
    @Activate
    public NetworkPeers(
            BundleContext context,
            @Reference NodeConfig fixed,
            @Reference NodeIdentity identity,
            @Reference LiveConfig live,
            @Reference(target = "(view=applied)") KRaftMetadataCache metadata,
            @Reference PluginClasses classes) {
        this.live = live;
        this.metadata = metadata;
        this.classes = classes;
        ClusterSecret secret = new ClusterSecret(
                fixed.nodeId(), fixed.values().getPassword(GregorConfigs.CLUSTER_SECRET_CONFIG), Time.SYSTEM);
        this.sender =
                new CallSender(new CallReceiver(identity, secret, new OperationServices(context), threads), this::open);
    }

    @Deactivate
    void stop() {
        threads.shutdownNow();
    }

    @Override
    public List<ClusterNode> nodes() {
        return members().nodes();
    }

    @Override
    public CompletableFuture<byte[]> call(int nodeId, String operation, byte[] payload, Duration timeout) {
        return sender.send(nodeId, operation, payload, timeout, false);
    }

    @Override
    public CompletableFuture<byte[]> callWithSecret(int nodeId, String operation, byte[] payload, Duration timeout) {
        return sender.send(nodeId, operation, payload, timeout, true);
    }

    CallReceiver receiver() {
        return sender.local();
    }

    private Members members() {
        return new Members(metadata.currentImage().cluster(), live.current());
    }

    private CallSender.Link open(int nodeId, Duration timeout) {
        Members.Route route = members().route(nodeId);
        return new SelectorLink(route.endpoint(), log -> channels(route, log), timeout);
    }

    private ChannelBuilder channels(Members.Route route, LogContext log) {
        NodeConfig config = live.current();
        String mechanism = config.values()
                .getString(
                        route.role() == Role.BROKER
                                ? BrokerSecurityConfigs.SASL_MECHANISM_INTER_BROKER_PROTOCOL_CONFIG
                                : KRaftConfigs.SASL_MECHANISM_CONTROLLER_PROTOCOL_CONFIG);
        try {
            return EngineThread.call(
                    classes.loader(),
                    () -> ChannelBuilders.clientChannelBuilder(
                            route.endpoint().securityProtocol(),
                            JaasContext.Type.SERVER,
                            config.values(),
                            ListenerName.normalised(route.endpoint().listener()),
                            mechanism,
                            Time.SYSTEM,
                            log));
        } catch (RuntimeException unusable) {
            throw new KafkaException("the calling node cannot use its settings of listener="
                    + route.endpoint().listener() + ": "
                    + SecretValues.of(config).hiddenIn(String.valueOf(unusable.getMessage())));
        }
    }
}
