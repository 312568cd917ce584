package io.gregor.metadata.internal;

import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.image.ClusterImage;

/** Finds the address and protocol that a node has registered for a listener. Shared: any thread. */
public interface Destinations {
    /** For controllers, whose addresses come from Raft. */
    Destinations UNREGISTERED = (nodeId, listener) -> Optional.empty();

    /** If the result is empty, a client uses the address that it is given, and the protocol of its own node. */
    Optional<Endpoint> find(int nodeId, ListenerName listener);

    /** The registrations of the brokers. */
    static Destinations ofBrokers(Supplier<ClusterImage> cluster) {
        return (nodeId, listener) -> Optional.ofNullable(cluster.get().broker(nodeId))
                .map(broker -> broker.listeners().get(listener.value()));
    }
}
