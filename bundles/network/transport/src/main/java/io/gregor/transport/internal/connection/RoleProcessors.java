package io.gregor.transport.internal.connection;

import io.gregor.internal.login.Login;
import io.gregor.internal.request.ForceCompletable;
import io.gregor.internal.resident.transport.ConnectionState;
import io.gregor.internal.transport.ConnectionControl;
import io.gregor.internal.transport.ConnectionRouter;
import io.gregor.internal.transport.TransportView.ConnectionRow;
import io.gregor.transport.internal.security.ListenerChannels;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.network.ClientInformation;

/** The running processors of a role. Shared: any thread. */
public final class RoleProcessors implements ConnectionControl {
    private final Set<Processor> running = new CopyOnWriteArraySet<>();
    private final RelayedSockets relayed;

    RoleProcessors(RelayedSockets relayed) {
        this.relayed = relayed;
    }

    void add(Processor processor) {
        running.add(processor);
    }

    void remove(Processor processor) {
        running.remove(processor);
    }

    Set<Processor> all() {
        return running;
    }

    Stream<ClientConnection> connections() {
        return running.stream().flatMap(processor -> processor.connections().all().stream());
    }

    Stream<Login> logins() {
        return connections()
                .flatMap(connection -> Stream.ofNullable(connection.login().get()));
    }

    /** Drains the connections of the clients whose logins have lost their access, and returns their number. */
    public int revoke(Predicate<Login> hasLostAccess) {
        Map<Login, Boolean> judged = new HashMap<>();
        List<ClientConnection> lost = connections()
                .filter(connection -> !connection.isRevoked())
                .filter(connection -> Optional.ofNullable(connection.login().get())
                        .filter(login -> judged.computeIfAbsent(login, hasLostAccess::test))
                        .isPresent())
                .toList();
        lost.forEach(ClientConnection::revoke);
        return lost.size();
    }

    /** Drains the connections of a listener whose protocol that listener no longer accepts, also those of nodes. */
    public void revokeOtherProtocols(ListenerChannels accepted) {
        connections()
                .filter(connection -> connection.listener().equals(accepted.listener())
                        && !accepted.accept(connection.channels().security().protocol()))
                .forEach(ClientConnection::revoke);
    }

    /** Makes all processors check their limits and waiting connections again. */
    public void poke() {
        running.forEach(Processor::poke);
    }

    @Override
    public boolean kill(String connectionId) {
        return relayed.kill(connectionId)
                || connections()
                        .filter(connection -> connection.id().equals(connectionId))
                        .anyMatch(ClientConnection::orderClose);
    }

    @Override
    public void forEachInFlight(Consumer<ForceCompletable> visitor) {
        connections().forEach(connection -> {
            ForceCompletable request = connection.requestInFlight();
            if (request != null) {
                visitor.accept(request);
            }
        });
    }

    /** A snapshot of a connection for the transport view. */
    public static ConnectionRow row(ClientConnection connection, long nowNs) {
        ConnectionState.Exchange exchange = connection.exchange();
        ConnectionState.Traffic traffic = connection.traffic().state();
        ClientInformation client = exchange.client();
        boolean hasThrottleEnd = exchange.isThrottled() && exchange.throttledUntilNs() != 0;
        return new ConnectionRow(
                connection.id(),
                connection.listener().value(),
                connection.owner().id(),
                client.equals(ClientInformation.EMPTY) ? "" : client.softwareName() + " " + client.softwareVersion(),
                connection.channel().principalName(),
                connection.muteState().words(),
                hasThrottleEnd ? millis(exchange.throttledUntilNs() - nowNs) : 0,
                exchange.lastApiKey(),
                traffic.bytesIn(),
                traffic.bytesOut(),
                millis(nowNs - traffic.acceptedNs()),
                millis(nowNs - traffic.lastActiveNs()),
                exchange.clientId(),
                connection.channel().metadata().relayedFrom(),
                ConnectionRouter.NO_BROKER,
                Optional.ofNullable(connection.login().get())
                        .map(Login::tls)
                        .map(Login.Tls::serverName)
                        .orElse(null));
    }

    static long millis(long ns) {
        return TimeUnit.NANOSECONDS.toMillis(Math.max(0, ns));
    }
}
