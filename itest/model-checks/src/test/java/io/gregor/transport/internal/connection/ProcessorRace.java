package io.gregor.transport.internal.connection;

import io.gregor.api.security.ChannelLayer;
import io.gregor.api.security.ListenerAuthenticator;
import io.gregor.api.security.ListenerSecurity;
import io.gregor.engine.network.DelegatingSelectionKey;
import io.gregor.internal.node.NodeFaults;
import io.gregor.internal.node.Role;
import io.gregor.internal.request.OutgoingResponse;
import io.gregor.internal.resident.transport.Mailbox;
import io.gregor.internal.resident.transport.RefCounted;
import io.gregor.internal.transport.ConnectionRouter.Route;
import io.gregor.modelchecks.MemorySelectorProvider;
import io.gregor.modelchecks.ModelCheck;
import io.gregor.testing.Fake;
import io.gregor.testing.FakeNodeConfig;
import io.gregor.transport.NoAuthenticators;
import io.gregor.transport.internal.limits.AcceptedSocket;
import io.gregor.transport.internal.limits.ConnectionQuotas;
import io.gregor.transport.internal.limits.QuotaSettings;
import io.gregor.transport.internal.metrics.ConnectionTraffic;
import io.gregor.transport.internal.security.ConnectionSecurity;
import io.gregor.transport.internal.security.ListenerChannels;
import io.gregor.transport.internal.security.SecureChannel;
import io.gregor.transport.internal.security.SecurityParts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.network.PlaintextTransportLayer;
import org.apache.kafka.common.network.Send;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.server.fault.FaultHandler;
import org.jetbrains.lincheck.datastructures.Operation;

/** A real processor that has one connection with a request in flight. Shared: the threads of a race. */
public abstract class ProcessorRace {
    private static final ListenerName NAME = new ListenerName("L");
    private static final FakeNodeConfig CONFIG = FakeNodeConfig.of(Map.of("connections.max.idle.ms", "-1"));
    private static final FaultHandler RETHROW = (message, fault) -> {
        throw new AssertionError(message, fault);
    };
    static final TransportContext TRANSPORT = new TransportContext(
            Role.BROKER, CONFIG, Fake.of(NodeFaults.class, Map.of("fatal", RETHROW)), new Metrics());
    private static final ConnectionQuotas.ListenerQuota QUOTA =
            TRANSPORT.quotas().addListener(NAME, QuotaSettings.of(NAME, CONFIG.values()), false);
    private static final ListenerChannels CHANNELS = plaintext();

    /** No id is used twice, because an interleaving that hangs leaves its metrics registered. */
    private static final AtomicInteger IDS = new AtomicInteger();

    private final List<Processor> processors = new ArrayList<>();
    final Processor first = addProcessor();
    final ClientConnection connection = connect();
    final Queue<OutgoingResponse.Kind> completed = new ConcurrentLinkedQueue<>();
    final Queue<OutgoingResponse.Kind> dropped = new ConcurrentLinkedQueue<>();

    ProcessorRace() throws IOException {}

    /** Leaves out the metrics, and state that only one processor ever sees. */
    static ModelCheck check() {
        return new ModelCheck()
                .atomic("ConnectionSet", "close")
                .atomic("DelegatingSelectionKey", "register|deregister")
                .ignore(
                        "ConnectionSet|KeySetView|NewConnections|CloseQueue|ChannelReader|FrameDelivery|DrainState|OwnerThread",
                        ".*")
                .ignore("NetworkCounters|ProcessorMetrics|FailedAuthentications|RoleProcessors|CompletableFuture", ".*")
                .ignore("SecureChannel|MuteState|ResponseWriter|FrameReader|ProcessorRoundRobin|SpareTime", ".*")
                .ignore("InlineWatchdog|ProcessorThread", ".*")
                .ignore("ProcessorShutdown", "checkDeadlines|takeNewConnections|nextNs|include")
                .ignore("MemorySelector", "removeCancelled|close");
    }

    @Operation
    public void firstProcessor() {
        first.run();
    }

    final Processor addProcessor() throws IOException {
        Processor added = new Processor(IDS.incrementAndGet(), TRANSPORT, CHANNELS);
        processors.add(added);
        return added;
    }

    static ProcessorRoundRobin only(Processor target) {
        ProcessorRoundRobin targets = new ProcessorRoundRobin();
        targets.replace(List.of(target));
        return targets;
    }

    static void limitConnections(int maxConnections) {
        TRANSPORT
                .quotas()
                .limits(
                        new ConnectionQuotas.Limits(maxConnections, Integer.MAX_VALUE, Integer.MAX_VALUE, Map.of()),
                        listener -> QuotaSettings.of(listener, CONFIG.values()));
    }

    final void throttle() {
        connection.post(new Event(OutgoingResponse.Kind.START_THROTTLE, () -> {}));
    }

    /** The processors run until this response is completed or dropped. */
    final void respond() {
        connection.post(
                new Event(OutgoingResponse.Kind.NOTHING, () -> processors.forEach(each -> each.beginShutdown(0))));
    }

    private ClientConnection connect() throws IOException {
        SocketChannel socket = SocketChannel.open();
        socket.configureBlocking(false);
        DelegatingSelectionKey key = new DelegatingSelectionKey(socket, SelectionKey.OP_READ);
        key.register(MemorySelectorProvider.lastOpened());
        CHANNELS.tryUse();
        QUOTA.tryAcquireSlot(() -> {});
        ConnectionSecurity security =
                new ConnectionSecurity("client", key, TRANSPORT.handshakeExecutor(NAME), () -> null);
        security.facts().registerAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        SecureChannel channel =
                new SecureChannel(security, CHANNELS.layer().part().open(security), CHANNELS, 0);
        AcceptedSocket accepted = new AcceptedSocket(
                socket,
                Route.direct(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)),
                QUOTA,
                TRANSPORT.socketBuffers());
        ClientConnection made = new ClientConnection(
                new ClientConnection.Parts("client", CHANNELS, accepted, key, channel, new Mailbox()),
                first,
                TRANSPORT,
                new ConnectionTraffic(TRANSPORT.time().nanoseconds()));
        made.mute();
        made.muteEvent(MuteState.Event.REQUEST_RECEIVED);
        first.connections().add(made, TRANSPORT.time().nanoseconds());
        return made;
    }

    private static ListenerChannels plaintext() {
        ListenerSecurity security = new ListenerSecurity(NAME, SecurityProtocol.PLAINTEXT, Map.of());
        ChannelLayer layer = secured -> new PlaintextTransportLayer(secured.key());
        ListenerAuthenticator anonymous = new NoAuthenticators().forListener(security);
        return new ListenerChannels(
                security,
                false,
                new RefCounted<>(layer, layer::close, Runnable::run),
                new RefCounted<>(anonymous, anonymous::close, Runnable::run),
                new SecurityParts(ignored -> layer, ignored -> anonymous, "none", null),
                null);
    }

    private final class Event implements OutgoingResponse {
        private final Kind kind;
        private final Runnable then;

        Event(Kind kind, Runnable then) {
            this.kind = kind;
            this.then = then;
        }

        @Override
        public Kind kind() {
            return kind;
        }

        @Override
        public Send send() {
            throw Fake.unexpected("send");
        }

        @Override
        public void dequeued(long nowNs) {}

        @Override
        public void completed(long nowNs) {
            completed.add(kind);
            then.run();
        }

        @Override
        public void dropped() {
            dropped.add(kind);
            then.run();
        }
    }
}
