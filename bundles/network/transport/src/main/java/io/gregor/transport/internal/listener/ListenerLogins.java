package io.gregor.transport.internal.listener;

import io.gregor.internal.login.KnownClient;
import io.gregor.internal.login.KnownClients;
import io.gregor.internal.login.Login;
import io.gregor.internal.login.LoginJudge;
import io.gregor.internal.login.RememberedClients;
import io.gregor.internal.node.Role;
import io.gregor.transport.internal.login.Entrance;
import io.gregor.transport.internal.security.ListenerChannels;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Timer;
import org.apache.kafka.image.ClusterImage;
import org.apache.kafka.metadata.KRaftMetadataCache;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Judges the clients of a role by its listeners. It drains the connections whose access a change has taken away, and keeps a
 * change from locking nodes out of a controller. Shared: any thread.
 */
public final class ListenerLogins implements KnownClients {
    private static final Logger LOGGER = LoggerFactory.getLogger(ListenerLogins.class);
    /** A node shows new credentials within a second. A refusal waits for that, so that the steps of a rotation need no pause. */
    private static final long GREETING_LIMIT_MS = 2_500;

    private static final long POLL_MS = 100;

    private final SocketServer socketServer;

    public ListenerLogins(SocketServer socketServer) {
        this.socketServer = socketServer;
    }

    /** Returns the judge of a listener. One that waits for its settings has no usable channels, and judges nobody. */
    public static LoginJudge judge(int port, @Nullable ListenerChannels channels) {
        return channels == null || AwaitedSecurity.isUsedBy(channels) ? Entrance.UNKNOWN : Entrance.of(port, channels);
    }

    @Override
    public List<KnownClient> all() {
        return relevant(remembered().map(all -> all.judged(this::present)).orElse(List.of()));
    }

    @Override
    public void forget(Set<Login.Client> clients) {
        remembered().ifPresent(all -> all.forget(clients));
    }

    @Override
    public void checkStores(String listener, LoginJudge stores) {
        if (present(listener) instanceof Entrance now) {
            checkNodes(name -> name.equals(listener) ? now.with(stores) : present(name));
        }
    }

    /** Returns the clients that get in now, and would not with these listeners. */
    public List<KnownClient> lockedOutBy(Function<String, LoginJudge> next, Set<String> revoking) {
        return relevant(remembered()
                .map(all -> all.lockedOut(this::present, next, revoking))
                .orElse(List.of()));
    }

    /** Has each connection judged at its first request, in case its access has gone since its handshake. */
    public void judgeFirstRequests() {
        socketServer.transport().clients().judgedBy(this::present);
    }

    /** Drains the connections of these listeners whose access is gone. Returns a report, which is empty if there are none. */
    public String revoke(Set<String> listeners) {
        return listeners.isEmpty() ? "" : revoke(name -> listeners.contains(name) ? present(name) : Entrance.UNKNOWN);
    }

    /** Drains the connections of the users that no longer exist, as after the deletion of a SCRAM user. */
    public void revokeUsers() {
        revoke(name -> present(name) instanceof Entrance now ? now.withoutLayer() : Entrance.UNKNOWN);
    }

    private String revoke(Function<String, LoginJudge> listeners) {
        long nowMs = socketServer.transport().time().milliseconds();
        int revoked = socketServer
                .transport()
                .processors()
                .revoke(login -> login.client().node().isEmpty()
                        && listeners.apply(login.listener()).revokes(login, nowMs));
        if (revoked == 0) {
            return "";
        }
        LOGGER.info(
                "connections drain, because their access was taken away: role={} connections={}",
                socketServer.role().property(),
                revoked);
        return "revoked=" + revoked + " connections, which have lost their access";
    }

    /** Throws a ConfigException if these listeners would lock a registered node out of this controller. */
    public void checkNodes(Function<String, LoginJudge> next) {
        if (socketServer.role() != Role.CONTROLLER) {
            return;
        }
        String listener = socketServer.config().controllerListeners().get(0).value();
        if (next.apply(listener).distrustsItself() && !present(listener).distrustsItself()) {
            throw new ConfigException(
                    "the trust store of listener=" + listener
                            + " must vouch for its key store, since this node connects to the controllers with both: add the authority to it");
        }
        Timer timer = Time.SYSTEM.timer(GREETING_LIMIT_MS);
        for (List<KnownClient> nodes = nodesLockedOutBy(next); !nodes.isEmpty(); nodes = nodesLockedOutBy(next)) {
            if (timer.isExpired() || Thread.currentThread().isInterrupted()) {
                throw refusal(listener, nodes);
            }
            timer.sleep(POLL_MS);
        }
    }

    /** A node with a protocol that ends does not count. The command that ends a protocol has tried each node, except those that it was told to skip. */
    private List<KnownClient> nodesLockedOutBy(Function<String, LoginJudge> next) {
        return lockedOutBy(next, Set.of()).stream()
                .filter(one -> one.client().node().isPresent())
                .filter(one -> !(next.apply(one.login().listener()) instanceof Entrance coming)
                        || coming.channels()
                                .accept(SecurityProtocol.forName(one.login().protocol())))
                .toList();
    }

    private static ConfigException refusal(String listener, List<KnownClient> nodes) {
        String ids = nodes.stream()
                .map(one -> one.client().node().orElseThrow())
                .sorted()
                .map(String::valueOf)
                .collect(Collectors.joining(","));
        return new ConfigException(
                "node=" + ids + " could not connect again to the controller's listener=" + listener + ", because "
                        + Objects.requireNonNull(nodes.get(0).lockOut()).cause()
                        + ": change its credentials first; if it is gone for good, run client:forget "
                        + nodes.get(0).client().clientId());
    }

    /** Keeps of each registered node only its last login, unless the finding about it is uncertain. Other clients all stay. */
    private List<KnownClient> relevant(List<KnownClient> all) {
        if (socketServer.role() != Role.CONTROLLER) {
            return all;
        }
        Map<String, Long> lastMs =
                remembered().map(RememberedClients::lastLoginsMs).orElse(Map.of());
        return all.stream()
                .filter(one -> one.client().node().isEmpty()
                        || (isRegistered(one.client().node().orElseThrow())
                                && one.last().loginMs()
                                        >= lastMs.getOrDefault(one.client().clientId(), 0L)
                                && (one.lockOut() == null || one.lockOut().isCertain())))
                .toList();
    }

    private boolean isRegistered(int nodeId) {
        KRaftMetadataCache metadata = socketServer.metadata().current();
        ClusterImage cluster =
                metadata == null ? ClusterImage.EMPTY : metadata.currentImage().cluster();
        return cluster.brokers().containsKey(nodeId) || cluster.controllers().containsKey(nodeId);
    }

    private LoginJudge present(String name) {
        if (!socketServer.isOpen() || socketServer.waiting().causeOf(name).isPresent()) {
            return Entrance.UNKNOWN;
        }
        return socketServer.live().stream()
                .filter(listener -> listener.name().equals(name))
                .findFirst()
                .map(listener ->
                        judge(listener.endpoint().port(), listener.setup().channels()))
                .orElseGet(() -> isConfigured(name) ? Entrance.UNKNOWN : Entrance.REMOVED);
    }

    /** A listener that is drained before the node stops is not removed. */
    private boolean isConfigured(String name) {
        return socketServer.config().listeners(socketServer.role()).stream()
                .anyMatch(one -> one.listener().equals(name));
    }

    private Optional<RememberedClients> remembered() {
        return socketServer.transport().clients().remembered();
    }
}
