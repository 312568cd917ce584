package io.gregor.metadata.internal;

import java.net.InetSocketAddress;
import java.util.AbstractMap;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.raft.Endpoints;

/**
 * The endpoints at which other quorum members reach this node. Raft takes its {@link Endpoints} once, but does not copy
 * their map, so it sees each change. Shared: any thread.
 */
public final class QuorumEndpoints {
    private volatile Map<ListenerName, InetSocketAddress> addresses = Map.of();

    private final Endpoints view = Endpoints.fromInetSocketAddresses(new AbstractMap<>() {
        @Override
        public Set<Map.Entry<ListenerName, InetSocketAddress>> entrySet() {
            return addresses.entrySet();
        }
    });

    /** Always the current endpoints; empty on a node without the controller role. */
    public Endpoints view() {
        return view;
    }

    /** Replaces the endpoints. Each must have a host. */
    public void set(Collection<Endpoint> advertised) {
        Map<ListenerName, InetSocketAddress> next = new LinkedHashMap<>();
        advertised.forEach(endpoint -> next.put(
                ListenerName.normalised(endpoint.listener()),
                InetSocketAddress.createUnresolved(endpoint.host(), endpoint.port())));
        addresses = next;
    }
}
