package io.gregor.transport.internal.listener;

import io.gregor.internal.outcome.Reason;
import io.gregor.internal.transport.ConnectionRouter;
import io.gregor.internal.transport.ConnectionRouter.Route;
import io.gregor.shared.room.OpenFiles;
import io.gregor.transport.internal.connection.TransportContext;
import io.gregor.transport.internal.limits.AcceptedSocket;
import io.gregor.transport.internal.limits.ConnectionRoom;
import io.gregor.transport.internal.limits.IdleWheel;
import io.gregor.transport.internal.proxy.Preamble;
import io.gregor.transport.internal.security.ListenerSettings;
import io.gregor.transport.internal.stats.RateLimitedLog;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the connection limits and rates for an {@link Acceptor}. Owned by the acceptor thread. It never blocks; it
 * reports whether the acceptor must pause, and for how long.
 *
 * <pre>
 *           no slot, role or listener rate exceeded, accepting failed
 *  OPEN ───────────────────────────────────────────────────────────────▶ BLOCKED (a client waits in the backlog)
 *   ▲                                                                       │
 *   └───────────────── a slot is free, the pause is over ◀──────────────────┘
 * </pre>
 */
final class ConnectionAdmission {
    private static final Logger LOGGER = LoggerFactory.getLogger(ConnectionAdmission.class);
    private static final long PAUSE_AFTER_FAILURE_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long OPEN = Long.MIN_VALUE;

    private final TransportContext transport;
    private final Time time;
    private final ServerSocketChannel server;
    private final Runnable whenFree;
    private final RateLimitedLog failures;
    private final ThrottledSockets throttled = new ThrottledSockets();
    private final WaitingSockets waiting;
    private long pausedUntilNs;
    private long acceptsUntilFileCount;
    private long blockedSinceNs = OPEN;
    private String pausedListener = "";

    /** Any thread wakes the selector when a connection slot may be free again. */
    ConnectionAdmission(TransportContext transport, ServerSocketChannel server, Selector selector) {
        this.transport = transport;
        this.time = transport.time();
        this.server = server;
        this.whenFree = selector::wakeup;
        this.waiting = new WaitingSockets(
                selector,
                (one, reason) -> refuse(
                        one.to(), one.socket(), one.socket().socket().getInetAddress(), Reason.Kind.REJECTED, reason));
        this.failures = new RateLimitedLog(time);
        this.pausedUntilNs = time.nanoseconds();
    }

    /** Whether accepting is paused while a client waits. */
    boolean isBlocked() {
        return blockedSinceNs != OPEN;
    }

    /** The acceptor's select timeout; 0 means no timeout. */
    long untilNextMs(long nowNs) {
        long nextNs = Math.min(throttled.nextNs(), waiting.nextNs(isBlocked()));
        if (isBlocked() && pausedUntilNs - nowNs > 0) {
            nextNs = Math.min(nextNs, pausedUntilNs);
        }
        return nextNs == IdleWheel.NEVER ? 0 : Math.max(1, TimeUnit.NANOSECONDS.toMillis(nextNs - nowNs) + 1);
    }

    /** Closes throttled sockets whose throttle time has passed, and those whose preamble is late. */
    void closeDue() {
        throttled.closeDue(time.nanoseconds());
        waiting.closeDue(time.nanoseconds(), isBlocked());
    }

    /** Closes all sockets that it holds. */
    void close() {
        throttled.closeAll();
        waiting.closeAll();
        report(pausedListener, "");
    }

    WaitingSockets waiting() {
        return waiting;
    }

    /** Accepts the next client; null if the backlog is empty, accepting {@link #isBlocked}, or a waiting one is due. */
    @Nullable
    AcceptedSocket next(AcceptTarget to) {
        while (!block(to)) {
            SocketChannel socket = accept(to);
            if (socket == null) {
                to.quota().releaseSlot();
                return null;
            }
            AcceptedSocket accepted = admit(to, socket);
            if (accepted != null || waiting.hasKnown()) {
                return accepted;
            }
        }
        return null;
    }

    /** Returns true if accepting must pause. Otherwise acquires a slot. */
    private boolean block(AcceptTarget to) {
        long nowNs = time.nanoseconds();
        boolean mustWait = pausedUntilNs - nowNs > 0 || !to.quota().tryAcquireSlot(whenFree);
        if (mustWait && !isBlocked()) {
            LOGGER.debug("accepting is paused: listener={} pauseNs={}", to.listener(), pausedUntilNs - nowNs);
            blockedSinceNs = nowNs;
            report(
                    to.listener(),
                    pausedUntilNs - nowNs > 0
                            ? "max.connection.creation.rate is exceeded"
                            : "max.connections is reached");
        } else if (!mustWait && isBlocked()) {
            report(to.listener(), "");
            to.quota().metrics().blocked(nowNs - blockedSinceNs);
            blockedSinceNs = OPEN;
        }
        return mustWait;
    }

    private @Nullable SocketChannel accept(AcceptTarget to) {
        try {
            return server.accept();
        } catch (IOException e) {
            failures.note("accepting failed: " + e, to.listener(), "unknown");
            long nowNs = time.nanoseconds();
            pausedUntilNs = nowNs + PAUSE_AFTER_FAILURE_NS;
            blockedSinceNs = nowNs;
            return null;
        }
    }

    private @Nullable AcceptedSocket admit(AcceptTarget to, SocketChannel socket) {
        InetSocketAddress peer = (InetSocketAddress) socket.socket().getRemoteSocketAddress();
        boolean isProtected = to.quota().isProtected();
        long waitMs = to.quota().creationRate().count(isProtected);
        if (waitMs > 0) {
            pausedUntilNs = time.nanoseconds() + TimeUnit.MILLISECONDS.toNanos(waitMs);
        }
        if (!hasFileToSpare(isForNodes(to))) {
            return refuse(to, socket, peer.getAddress(), Reason.Kind.LIMITED, OpenFiles.shortage());
        }
        ListenerSettings settings = to.settings().get();
        boolean isOfProxy = settings.proxies().contain(peer.getAddress());
        ConnectionRouter router = settings.isRelayed() ? transport.relayed().router() : null;
        boolean hasTwoProtocols = settings.secondProtocol().isPresent();
        if (isOfProxy || router != null || hasTwoProtocols) {
            waiting.add(
                    to,
                    socket,
                    new Preamble(to.listener(), peer, isOfProxy, router, hasTwoProtocols),
                    time.nanoseconds());
            return null;
        }
        return admit(to, socket, Route.direct(peer));
    }

    /** Applies the limits of the client's address; null if they refuse it. */
    @Nullable
    AcceptedSocket admit(AcceptTarget to, SocketChannel socket, Route route) {
        InetAddress address = route.client().getAddress();
        boolean isExempt = transport.quotas().isExempt(address, socket.socket().getLocalAddress());
        long lateMs = isExempt
                ? 0
                : to.quota().creationRate().countAddress(address, to.quota().isProtected());
        if (lateMs > 0) {
            to.quota().releaseSlot();
            note(to, address, Reason.Kind.LIMITED, "connection_creation_rate is exceeded");
            throttled.add(socket, time.nanoseconds() + TimeUnit.MILLISECONDS.toNanos(lateMs));
            return null;
        }

        if (!transport.room().fits(isForNodes(to), to.quota().countOf(address))) {
            return refuse(to, socket, address, Reason.Kind.LIMITED, ConnectionRoom.SHORTAGE);
        }
        if (!isExempt && !to.quota().tryAddress(address)) {
            return refuse(to, socket, address, Reason.Kind.LIMITED, "max.connections.per.ip is reached");
        }
        AcceptedSocket accepted = new AcceptedSocket(socket, route, to.quota(), transport.socketBuffers());
        accepted.whenDiscarded(transport
                .room()
                .count(
                        route.to() == ConnectionRouter.NO_BROKER
                                ? to.settings().get().security().protocol()
                                : SecurityProtocol.PLAINTEXT,
                        isForNodes(to)));
        transport.excess().closeIfOver();
        return accepted;
    }

    private boolean isForNodes(AcceptTarget to) {
        return to.quota().isProtected() || transport.quotas().isOfController();
    }

    /** Counting can take long, so each count admits up to half a percent of the limit. */
    private boolean hasFileToSpare(boolean isForNodes) {
        if (acceptsUntilFileCount <= 0) {
            OpenFiles use = isForNodes ? OpenFiles.NODE_CONNECTIONS : OpenFiles.CLIENT_CONNECTIONS;
            acceptsUntilFileCount = Math.min(use.room(), OpenFiles.limit() / 200 + 1);
        }
        return acceptsUntilFileCount-- > 0;
    }

    private @Nullable AcceptedSocket refuse(
            AcceptTarget to, SocketChannel socket, InetAddress client, Reason.Kind kind, String reason) {
        to.quota().releaseSlot();
        if (!reason.isEmpty()) {
            note(to, client, kind, reason);
        }
        Utils.closeQuietly(socket, "refused socket");
        return null;
    }

    private void note(AcceptTarget to, InetAddress client, Reason.Kind kind, String reason) {
        failures.note(reason, to.listener(), client.getHostAddress());
        transport.clients().turnedAway(to.listener(), client, kind, reason);
    }

    /** Tells the status why clients wait in the backlog, or with an empty cause that they no longer wait. */
    private void report(String listener, String cause) {
        pausedListener = listener;
        Optional.ofNullable(transport.clients().outcomes()).ifPresent(outcomes -> outcomes.paused(listener, cause));
    }
}
