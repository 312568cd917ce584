package io.gregor.cluster.internal.call;

import io.gregor.internal.cluster.ClusterNode;
import io.gregor.internal.cluster.PeerException;
import io.gregor.internal.cluster.PeerException.Kind;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.Role;
import io.gregor.shared.metadata.GregorNodes;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.image.ClusterImage;
import org.apache.kafka.metadata.BrokerRegistration;
import org.apache.kafka.metadata.ControllerRegistration;

/** The nodes in one metadata image, and how this node reaches them. Immutable. */
public record Members(ClusterImage cluster, NodeConfig config) {
    /** The listener of one role of a node. */
    public record Route(Role role, Endpoint endpoint) {}

    /** The registered nodes and this one, in the order of their ids. */
    public List<ClusterNode> nodes() {
        Set<Integer> ids = new TreeSet<>(cluster.brokers().keySet());
        ids.addAll(cluster.controllers().keySet());
        ids.add(config.nodeId());
        return ids.stream().map(this::node).toList();
    }

    /** Chooses the broker's listener, or the controller's if the broker is fenced or out of this node's reach. */
    public Route route(int id) {
        ClusterNode node = node(id);
        if (node.roles().isEmpty()) {
            throw unsupported(id, "is not registered, node:list shows the nodes");
        }
        if (!node.isGregor()) {
            throw unsupported(id, "runs Kafka");
        }
        return route(id, GregorNodes::isGregor);
    }

    private Route route(int id, Predicate<ControllerRegistration> takesRequest) {
        boolean reachesBrokers = config.roles().contains(Role.BROKER);
        BrokerRegistration broker = cluster.broker(id);
        ControllerRegistration controller = cluster.controllers().get(id);
        if (controller != null
                && takesRequest.test(controller)
                && (broker == null || broker.fenced() || !reachesBrokers)) {
            return new Route(Role.CONTROLLER, ofController(id));
        }
        if (broker == null || !reachesBrokers) {
            throw unsupported(id, "a controller cannot call brokers: run the command on a broker");
        }
        return new Route(Role.BROKER, endpoint(id, broker.listeners(), config.interBrokerListener()));
    }

    /** Returns the listener at which the nodes call this controller. */
    public Endpoint ofController(int id) {
        ControllerRegistration controller = cluster.controllers().get(id);
        return endpoint(
                id,
                controller == null ? Map.of() : controller.listeners(),
                config.controllerListeners().getFirst());
    }

    /** Like {@link #route(int)}, for a request that Kafka takes too. */
    public Route routeOfKafkaRequest(int id) {
        return route(id, controller -> true);
    }

    private ClusterNode node(int id) {
        BrokerRegistration broker = cluster.broker(id);
        boolean isFenced = broker != null && broker.fenced();
        if (id == config.nodeId()) {
            boolean isStarting = broker == null && config.roles().contains(Role.BROKER);
            return new ClusterNode(id, config.roles(), true, true, isFenced || isStarting);
        }
        ControllerRegistration controller = cluster.controllers().get(id);
        Set<Role> roles = EnumSet.noneOf(Role.class);
        if (broker != null) {
            roles.add(Role.BROKER);
        }
        if (controller != null) {
            roles.add(Role.CONTROLLER);
        }
        boolean isGregor =
                broker != null ? GregorNodes.isGregor(broker) : controller != null && GregorNodes.isGregor(controller);
        return new ClusterNode(id, Set.copyOf(roles), false, isGregor, isFenced);
    }

    private static Endpoint endpoint(int id, Map<String, Endpoint> listeners, ListenerName name) {
        Endpoint endpoint = listeners.get(name.value());
        if (endpoint == null) {
            throw unsupported(id, "has not registered listener=" + name.value());
        }
        return endpoint;
    }

    private static PeerException unsupported(int id, String reason) {
        return new PeerException(Kind.UNSUPPORTED, id, reason);
    }
}
