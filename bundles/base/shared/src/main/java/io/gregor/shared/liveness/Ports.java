package io.gregor.shared.liveness;

import io.gregor.internal.node.EngineThread;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.UnknownHostException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.image.ClusterImage;
import org.apache.kafka.metadata.BrokerRegistration;

/** What a node's registered ports do with a new connection. The names are sent to other nodes. */
public enum Ports {
    /** None answers. */
    SILENT,
    /** At least one refuses, and none accepts. */
    REFUSE,
    /** At least one accepts. */
    ACCEPT;

    private static final int CONNECT_MS = 250;

    /** Tries all addresses of all listeners at once. Blocks, also for the look-up of their names. */
    public static Ports of(ClusterImage cluster, int nodeId) {
        return of(Stream.concat(
                ownAddresses(cluster.brokers(), nodeId),
                Stream.ofNullable(cluster.controllers().get(nodeId))
                        .flatMap(controller -> controller.listeners().values().stream())
                        .flatMap(Ports::addresses)));
    }

    /** Leaves out an address that another broker has too. It is a load balancer's, which accepts whatever becomes of this broker. */
    private static Stream<InetSocketAddress> ownAddresses(Map<Integer, BrokerRegistration> brokers, int brokerId) {
        return Stream.ofNullable(brokers.get(brokerId))
                .flatMap(broker -> broker.listeners().values().stream())
                .filter(own -> !isShared(own, brokers, brokerId))
                .flatMap(Ports::addresses);
    }

    /** One other broker suffices, since all share such an address. Only a listener with TLS can be relayed. */
    private static boolean isShared(Endpoint own, Map<Integer, BrokerRegistration> brokers, int brokerId) {
        return own.securityProtocol().name.endsWith("SSL")
                && brokers.values().stream()
                        .filter(other -> other.id() != brokerId && !other.fenced())
                        .flatMap(other -> Stream.ofNullable(other.listeners().get(own.listener())))
                        .filter(other -> other.port() == own.port())
                        .limit(1)
                        .flatMap(Ports::addresses)
                        .anyMatch(address -> addresses(own).anyMatch(address::equals));
    }

    private static Ports of(Stream<InetSocketAddress> addresses) {
        List<CompletableFuture<Ports>> probes = addresses
                .map(address -> CompletableFuture.supplyAsync(() -> connect(address), Ports::start))
                .toList();
        return probes.stream()
                .map(CompletableFuture::join)
                .max(Comparator.naturalOrder())
                .orElse(SILENT);
    }

    /** Leaves out the node's controller, whose ports a restarted process opens before it registers. Does not block. */
    public static CompletableFuture<Ports> ofBroker(Map<Integer, BrokerRegistration> brokers, int brokerId) {
        return CompletableFuture.supplyAsync(() -> of(ownAddresses(brokers, brokerId)), Ports::start);
    }

    /** Tries all addresses of the host. Does not block. */
    public static CompletableFuture<Ports> at(String host, int port) {
        return CompletableFuture.supplyAsync(() -> of(addresses(host, port)), Ports::start);
    }

    /** Whether one of the broker's listeners has this address. Blocks for the look-up of their names. */
    public static boolean isAt(BrokerRegistration broker, InetAddress host) {
        return broker.listeners().values().stream()
                .flatMap(Ports::addresses)
                .anyMatch(address -> host.equals(address.getAddress()));
    }

    private static void start(Runnable probe) {
        EngineThread.daemon("gregor-probe", probe).start();
    }

    private static Stream<InetSocketAddress> addresses(Endpoint endpoint) {
        return addresses(endpoint.host(), endpoint.port());
    }

    private static Stream<InetSocketAddress> addresses(String name, int port) {
        try {
            return Stream.of(InetAddress.getAllByName(name)).map(host -> new InetSocketAddress(host, port));
        } catch (UnknownHostException onlyForClients) {
            return Stream.empty();
        }
    }

    private static Ports connect(InetSocketAddress address) {
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(address, CONNECT_MS);
            return ACCEPT;
        } catch (ConnectException refused) {
            return REFUSE;
        } catch (IOException noAnswer) {
            return SILENT;
        }
    }
}
