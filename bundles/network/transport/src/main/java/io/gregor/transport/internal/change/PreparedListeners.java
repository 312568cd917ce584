package io.gregor.transport.internal.change;

import io.gregor.internal.change.ConfigChange;
import io.gregor.internal.change.PreparedChange;
import io.gregor.internal.login.KnownClient;
import io.gregor.internal.login.LoginJudge;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.Role;
import io.gregor.shared.change.PreparedChanges;
import io.gregor.transport.internal.connection.Processor;
import io.gregor.transport.internal.connection.TransportContext;
import io.gregor.transport.internal.limits.QuotaSettings;
import io.gregor.transport.internal.listener.Acceptor;
import io.gregor.transport.internal.listener.BoundPorts;
import io.gregor.transport.internal.listener.CannotBindException;
import io.gregor.transport.internal.listener.Listener;
import io.gregor.transport.internal.listener.ListenerLogins;
import io.gregor.transport.internal.listener.ListeningSocket;
import io.gregor.transport.internal.listener.SocketServer;
import io.gregor.transport.internal.listener.WaitingListeners;
import io.gregor.transport.internal.login.Entrance;
import io.gregor.transport.internal.security.ListenerChannels;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.network.ListenerName;
import org.jspecify.annotations.Nullable;

/**
 * Holds the bound ports and the new TLS and SASL setups of a change until the change is committed or undone. The running listeners stay
 * untouched meanwhile, so a change that the controller refuses leaves no trace. Owned by the reconfiguration thread.
 *
 * <p>A commit first registers the new endpoints with the cluster, and then publishes the endpoints within the node. Next, the new listeners start
 * accepting. Last, each removed listener accepts the clients in its backlog, and drains its connections. Only the registration can fail, and in that
 * case nothing has changed.
 */
final class PreparedListeners implements PreparedChange {
    /** How long a commit waits for the acceptors of closing ports and removed listeners to give their last accepted sockets to processors. */
    private static final long SETTLE_WITHIN_MS = 5_000;

    private final SocketServer socketServer;
    private final TransportContext transport;
    private final ConfigChange cause;
    private final NodeConfig config;
    private final Set<String> outdated;
    private final Map<String, Listener> now;
    private final ListenerPlan plan;
    private final List<Acceptor> bound = new ArrayList<>();
    private final List<Change> changes = new ArrayList<>();
    private final Map<Endpoint, String> causes = new LinkedHashMap<>();
    private final List<String> warnings = new ArrayList<>();
    private List<KnownClient> lockedOut = List.of();

    /**
     * The change of one listener. Immutable.
     *
     * @param existing the listener that changes, or null for a new listener
     * @param setup the listener's new setup, whose {@code channels} are null if the current TLS and SASL setup stays
     * @param made processors that are created but not started: for a new listener that opens at once, or to replace the processors of an existing
     *     listener whose connections must drain
     */
    private record Change(@Nullable Listener existing, Listener.Setup setup, List<Processor> made) {
        Endpoint endpoint() {
            Endpoint configured = setup.configured();
            return new Endpoint(
                    configured.listener(),
                    configured.securityProtocol(),
                    configured.host(),
                    setup.acceptor().port().port());
        }

        void undo() {
            made.forEach(Processor::discard);
            ListenerChannels channels = setup.channels();
            if (channels != null) {
                channels.retire();
            }
        }
    }

    PreparedListeners(SocketServer socketServer, TransportContext transport, ConfigChange change, ListenerPlan plan) {
        this.socketServer = socketServer;
        this.transport = transport;
        this.cause = change;
        this.config = change.after();
        this.outdated = change.outdatedListeners().keySet();
        this.now = socketServer.live().stream()
                .collect(Collectors.toMap(Listener::name, listener -> listener, (a, b) -> a, LinkedHashMap::new));
        this.plan = plan;
    }

    Optional<Listener> existing(String name) {
        return Optional.ofNullable(now.get(name));
    }

    /** Returns the TLS and SASL setup that the named listener has before the commit, or null if there is no such setup. */
    @Nullable
    ListenerChannels channelsBefore(String name) {
        return existing(name).map(listener -> listener.setup().channels()).orElse(null);
    }

    /** Returns the TLS and SASL setup that the named listener will have after the commit, or null if there is no such setup. */
    @Nullable
    ListenerChannels channelsAfter(String name) {
        return changes.stream()
                .filter(change -> change.setup().configured().listener().equals(name))
                .findFirst()
                .map(change -> change.setup().channels())
                .orElse(channelsBefore(name));
    }

    /** Returns a checker that says whether a given client could still log in at the named listener after the commit. */
    LoginJudge judgeAfter(String name) {
        if (!socketServer.isOpen() || new WaitingListeners(causes).causeOf(name).isPresent()) {
            return Entrance.UNKNOWN;
        }
        return changes.stream()
                .map(Change::endpoint)
                .filter(endpoint -> endpoint.listener().equals(name))
                .findFirst()
                .map(endpoint -> ListenerLogins.judge(endpoint.port(), channelsAfter(name)))
                .orElse(Entrance.REMOVED);
    }

    /**
     * Returns the names of the existing listeners whose TLS and SASL setup is rebuilt, except those that merely reload their key stores and trust
     * stores. The commit makes the returned listeners drain the connections of clients that have lost their access.
     */
    Set<String> revoking() {
        return changes.stream()
                .filter(change -> change.existing() != null && change.setup().channels() != null)
                .map(change -> change.setup().configured().listener())
                .filter(name -> !cause.onlyReadsStores(new ListenerName(name)))
                .collect(Collectors.toSet());
    }

    void locksOut(List<KnownClient> clients) {
        lockedOut = clients;
    }

    @Override
    public List<KnownClient> lockedOut() {
        return lockedOut;
    }

    /** The acceptor of an existing listener. */
    Acceptor acceptorOf(String name) {
        return Objects.requireNonNull(now.get(name), name).setup().acceptor();
    }

    /** Returns the listening sockets that the commit will close. */
    List<ListeningSocket> leavingPorts() {
        return plan.leaving().stream().map(name -> acceptorOf(name).port()).toList();
    }

    /**
     * Records an acceptor that was bound for this change, so that an undo closes the acceptor. If the broker or controller is already taking
     * requests, the port listens at once, because clients can learn the new address before the commit opens the listener.
     */
    void bound(Acceptor acceptor) {
        try {
            if (socketServer.isOpen()) {
                acceptor.port().listen();
            }
        } catch (CannotBindException taken) {
            acceptor.close();
            throw taken;
        }
        bound.add(acceptor);
    }

    /**
     * Records that a listener cannot open yet, with the cause. The listener has no port after the commit, unless {@link #change} or {@link #add}
     * records it too.
     */
    void waits(Endpoint configured, String cause) {
        causes.put(configured, cause);
    }

    /** Records a warning about the change. The warning begins with this node's role and id, because a command may show the warnings of all brokers together. */
    void warn(String doubt) {
        warnings.add(socketServer.role().name().toLowerCase(Locale.ROOT) + "=" + config.nodeId() + ": " + doubt);
    }

    @Override
    public List<String> warnings() {
        return List.copyOf(warnings);
    }

    /** Returns the reason why the named listener could not serve clients after the commit, or an empty value if nothing prevents that. */
    Optional<String> causeOf(ListenerName name) {
        return new WaitingListeners(causes).causeOf(name.value());
    }

    /**
     * Records the new setup of an existing listener. If {@code made} has processors, they replace the listener's current processors, whose
     * connections drain.
     */
    void change(Listener listener, Listener.Setup setup, List<Processor> made) {
        changes.add(new Change(listener, setup, made));
    }

    /** Records a new listener. {@code made} has the listener's processors, or is empty if the broker or controller is not taking requests yet. */
    void add(Listener.Setup setup, List<Processor> made) {
        changes.add(new Change(null, setup, made));
    }

    @Override
    public CompletableFuture<String> commit() {
        WaitingListeners waiting = new WaitingListeners(causes);
        socketServer.start().judge(config, waiting, outdated);
        List<Endpoint> endpoints = changes.stream().map(Change::endpoint).toList();
        try {
            socketServer.announce(BoundPorts.of(endpoints, waiting.advertised(config, socketServer.role())));
        } catch (RuntimeException refused) {
            undo();
            throw refused;
        }
        List<Acceptor> leaving = plan.leaving().stream().map(this::acceptorOf).toList();
        List<Listener> removed = now.values().stream()
                .filter(listener -> changes.stream().noneMatch(change -> listener.equals(change.existing())))
                .toList();
        List<CompletableFuture<String>> draining = apply(waiting);
        transport.clients().remembered().ifPresent(clients -> clients.noteLockedOut(lockedOut));
        draining.add(CompletableFuture.completedFuture(new ListenerLogins(socketServer).revoke(revoking())));
        if (socketServer.role() == Role.CONTROLLER) {
            // Whoever has a connection to a controller can act as a node, so no connection outlives its protocol.
            changes.stream()
                    .flatMap(change -> Stream.ofNullable(change.setup().channels()))
                    .forEach(transport.processors()::revokeOtherProtocols);
        }
        end(leaving, removed);
        draining.addAll(drain(removed));
        return PreparedChanges.joinReports(draining, " ");
    }

    private List<CompletableFuture<String>> apply(WaitingListeners waiting) {
        List<CompletableFuture<String>> draining = new ArrayList<>();
        Map<Listener, Change> next = new LinkedHashMap<>();
        for (Change change : changes) {
            Listener existing = change.existing();
            next.put(existing == null ? made(change.setup()) : existing, change);
        }
        socketServer.replace(List.copyOf(next.keySet()), waiting, config);
        next.forEach((listener, change) -> {
            if (change.existing() == null) {
                socketServer.openNew(listener, change.made());
            } else {
                listener.become(change.setup());
                socketServer.factory().rememberPort(change.setup());
                if (!change.made().isEmpty()) {
                    draining.add(listener.replaceProcessors(
                            change.made(), transport.settings().drainTimeoutMs()));
                }
            }
        });
        socketServer.renew();
        return draining;
    }

    private Listener made(Listener.Setup setup) {
        ListenerName name = ListenerName.normalised(setup.configured().listener());
        return socketServer.factory().listener(setup, QuotaSettings.of(name, config.values()));
    }

    /**
     * Closes the listening sockets that are no longer needed, after accepting the clients in their backlogs. Then waits until the last clients of the
     * removed listeners have reached their processors, so that the drain includes those clients.
     */
    private void end(List<Acceptor> leaving, List<Listener> removed) {
        leaving.forEach(Acceptor::finish);
        long deadlineNs = transport.time().nanoseconds() + TimeUnit.MILLISECONDS.toNanos(SETTLE_WITHIN_MS);
        try {
            for (Acceptor acceptor : leaving) {
                acceptor.awaitEnd(transport.untilMs(deadlineNs));
            }
            for (Listener listener : removed) {
                listener.setup().acceptor().settle(transport.untilMs(deadlineNs));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        // This affects only an acceptor that is still waiting for room in a processor's queue. The others have ended.
        leaving.forEach(Acceptor::close);
    }

    private List<CompletableFuture<String>> drain(List<Listener> removed) {
        long timeoutMs = transport.settings().drainTimeoutMs();
        return removed.stream()
                .map(listener ->
                        listener.drain(timeoutMs).whenComplete((report, fault) -> socketServer.forget(listener)))
                .toList();
    }

    @Override
    public void undo() {
        changes.forEach(Change::undo);
        bound.forEach(this::giveBack);
    }

    /**
     * Closes an acceptor that was bound for a change which is being undone. The new socket can share its port with an existing listener, as when the change moves that listener to another interface.
     * That listener first takes the clients in the new socket's backlog, because closing would reset their connections.
     */
    private void giveBack(Acceptor acceptor) {
        Optional<Listener> neighbour = now.values().stream()
                .filter(listener -> listener.setup().acceptor().port().port()
                        == acceptor.port().port())
                .findFirst();
        if (neighbour.isPresent()) {
            neighbour.get().adopt(acceptor);
        } else {
            acceptor.close();
        }
    }
}
