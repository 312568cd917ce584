package io.gregor.shared.liveness;

import io.gregor.internal.node.EngineThread;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.image.ClusterImage;
import org.apache.kafka.metadata.BrokerRegistration;
import org.jspecify.annotations.Nullable;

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
        List<Endpoint> endpoints = new ArrayList<>();
        Optional.ofNullable(cluster.broker(nodeId))
                .ifPresent(broker -> endpoints.addAll(broker.listeners().values()));
        Optional.ofNullable(cluster.controllers().get(nodeId))
                .ifPresent(controller -> endpoints.addAll(controller.listeners().values()));
        return of(endpoints);
    }

    private static Ports of(Collection<Endpoint> endpoints) {
        List<CompletableFuture<Ports>> probes = endpoints.stream()
                .flatMap(Ports::addresses)
                .map(address -> CompletableFuture.supplyAsync(() -> connect(address), Ports::start))
                .toList();
        return probes.stream()
                .map(CompletableFuture::join)
                .max(Comparator.naturalOrder())
                .orElse(SILENT);
    }

    /** Leaves out the node's controller, whose ports a restarted process opens before it registers. Does not block. */
    public static CompletableFuture<Ports> ofBroker(@Nullable BrokerRegistration broker) {
        if (broker == null) {
            return CompletableFuture.completedFuture(SILENT);
        }
        Collection<Endpoint> endpoints = broker.listeners().values();
        return CompletableFuture.supplyAsync(() -> of(endpoints), Ports::start);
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
        try {
            return Stream.of(InetAddress.getAllByName(endpoint.host()))
                    .map(host -> new InetSocketAddress(host, endpoint.port()));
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
