package io.gregor.cluster;

import io.gregor.cluster.internal.call.CallFaults;
import io.gregor.cluster.internal.call.CallReceiver;
import io.gregor.cluster.internal.call.CallSender;
import io.gregor.cluster.internal.call.ClusterSecret;
import io.gregor.cluster.internal.call.Members;
import io.gregor.cluster.internal.call.OperationServices;
import io.gregor.internal.change.LiveConfig;
import io.gregor.internal.cluster.ClusterNode;
import io.gregor.internal.cluster.ControllerLogins;
import io.gregor.internal.cluster.PeerException;
import io.gregor.internal.cluster.PeerException.Kind;
import io.gregor.internal.cluster.Peers;
import io.gregor.internal.metadata.BrokerClients;
import io.gregor.internal.metadata.ControllerConnections;
import io.gregor.internal.node.EngineThread;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.NodeIdentity;
import io.gregor.internal.node.Role;
import io.gregor.shared.keys.GregorConfigs;
import io.gregor.shared.peer.Link;
import io.gregor.shared.peer.SelectorLink;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.metadata.KRaftMetadataCache;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/** Calls other nodes over the listeners between nodes. It has no thread and no connection while idle. Shared: any thread. */
@Component(service = {Peers.class, ControllerLogins.class, NetworkPeers.class})
public final class NetworkPeers implements Peers, ControllerLogins {
    private static final long IDLE_THREAD_SECONDS = 10;

    private final LiveConfig live;
    private final KRaftMetadataCache metadata;
    private final ControllerConnections controllers;
    private final CallSender sender;

    /** The connection limits bound the calls that arrive, because a connection has one request in flight. */
    private final ExecutorService threads = new ThreadPoolExecutor(
            0,
            Integer.MAX_VALUE,
            IDLE_THREAD_SECONDS,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            EngineThread.daemons("gregor-call-"));

    /** Absent on a node that is only a controller. */
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable BrokerClients brokers;

    /** Takes the secret from the static configuration, which no request can change. */
    @Activate
    public NetworkPeers(
            BundleContext context,
            @Reference NodeConfig fixed,
            @Reference NodeIdentity identity,
            @Reference LiveConfig live,
            @Reference(target = "(view=applied)") KRaftMetadataCache metadata,
            @Reference ControllerConnections controllers) {
        this.live = live;
        this.metadata = metadata;
        this.controllers = controllers;
        ClusterSecret secret = new ClusterSecret(
                fixed.nodeId(),
                fixed.values().getPassword(GregorConfigs.CLUSTER_SECRET_CONFIG),
                fixed.values().getPassword(GregorConfigs.PREVIOUS_CLUSTER_SECRET_CONFIG),
                Time.SYSTEM);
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

    @Override
    public String principalAt(int controllerId, SecurityProtocol protocol, Duration timeout) {
        try (Link link =
                new SelectorLink(members().ofController(controllerId), controllers.channelBuilder(protocol), timeout)) {
            return sender.principal(controllerId, link);
        } catch (IOException fault) {
            throw new PeerException(Kind.UNREACHABLE, controllerId, CallFaults.reason(fault));
        }
    }

    /** Completes when the node, which may run Kafka, has responded to a request. */
    CompletableFuture<Void> ping(int nodeId, Duration timeout) {
        Runnable ping = () -> {
            try (SelectorLink link = open(nodeId, members().routeOfKafkaRequest(nodeId), timeout)) {
                link.ping();
            } catch (IOException fault) {
                throw new PeerException(Kind.UNREACHABLE, nodeId, CallFaults.reason(fault));
            }
        };
        // The link's own limit does not cover the look-up of a name.
        return CompletableFuture.runAsync(ping, threads).orTimeout(2 * timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Whether this node has the means to connect to brokers. A broker gets them while it starts. */
    boolean reachesBrokers() {
        return brokers != null;
    }

    CallReceiver receiver() {
        return sender.local();
    }

    private Members members() {
        return new Members(metadata.currentImage().cluster(), live.current());
    }

    private Link open(int nodeId, Duration timeout) {
        return open(nodeId, members().route(nodeId), timeout);
    }

    private SelectorLink open(int nodeId, Members.Route route, Duration timeout) {
        if (route.role() == Role.CONTROLLER) {
            return new SelectorLink(route.endpoint(), controllers.channelBuilder(), timeout);
        }
        BrokerClients clients = brokers;
        if (clients == null) {
            throw new PeerException(Kind.UNREACHABLE, nodeId, "the calling node starts or stops");
        }
        return new SelectorLink(route.endpoint(), clients.channels(nodeId), timeout);
    }
}
