package io.gregor.services.internal;

import io.gregor.internal.metadata.BrokerClients;
import java.util.Optional;
import org.apache.kafka.common.Node;
import org.apache.kafka.image.MetadataImage;
import org.jspecify.annotations.Nullable;

/** This node, as far as it has started. Shared: any thread. */
public interface OwnNode {
    int id();

    boolean isBroker();

    /** Whether the broker has become ready since the node started. */
    boolean isReady();

    MetadataImage image();

    /** Null before the metadata bundle runs, and while it is replaced. */
    @Nullable
    BrokerClients clients();

    /** The replication factor of a new state. */
    short stateReplicas();

    default void requireBroker() {
        if (!isBroker()) {
            throw new IllegalStateException("node.id=" + id() + " has no broker role; use this plugin on a broker");
        }
    }

    /** A broker's inter-broker address; empty if it is fenced. */
    default Optional<Node> address(int brokerId, BrokerClients clients) {
        return Optional.ofNullable(image().cluster().broker(brokerId))
                .filter(broker -> !broker.fenced())
                .flatMap(broker -> broker.node(clients.listener().value()));
    }
}
