package io.gregor.relay;

import io.gregor.internal.change.LiveConfig;
import io.gregor.internal.cluster.PeerOperation;
import io.gregor.internal.transport.BoundListeners;
import io.gregor.relay.internal.BoundAddresses;
import io.gregor.shared.network.RelayRules;
import io.gregor.shared.payload.JsonPayload;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.Endpoint;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/** Tells another broker where this one's relaying listeners are bound. Shared: any thread. */
@Component(property = PeerOperation.NAME + "=" + BoundAddresses.OPERATION)
public final class OwnAddresses implements PeerOperation {
    private final LiveConfig live;

    /** Optional, so that the operation stays while the transport is updated or the broker starts. */
    @Reference(target = "(role=broker)", cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable BoundListeners bound;

    @Activate
    public OwnAddresses(@Reference LiveConfig live) {
        this.live = live;
    }

    @Override
    public CompletableFuture<byte[]> run(String operation, int callerId, byte[] payload) {
        BoundListeners listeners = bound;
        List<String> relaying = RelayRules.listeners(live.current());
        Map<String, BoundAddresses.Address> addresses = new TreeMap<>();
        try {
            for (Endpoint listener : listeners == null ? List.<Endpoint>of() : listeners.bound()) {
                if (relaying.contains(listener.listener())) {
                    addresses.put(
                            listener.listener(), new BoundAddresses.Address(address(listener.host()), listener.port()));
                }
            }
        } catch (UnknownHostException unknown) {
            return CompletableFuture.failedFuture(new IOException("the host of its listener is not known", unknown));
        }
        return CompletableFuture.completedFuture(JsonPayload.write(new BoundAddresses(addresses)));
    }

    /** The name may mean something else on another machine. */
    private static String address(@Nullable String host) throws UnknownHostException {
        InetAddress address = host == null || host.isBlank() ? null : InetAddress.getByName(host);
        return address == null || address.isAnyLocalAddress() ? "" : address.getHostAddress();
    }
}
