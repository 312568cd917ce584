package io.gregor.transport.internal.change;

import io.gregor.internal.change.ConfigChange;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.Role;
import io.gregor.shared.listener.AcceptedProtocols;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.raft.QuorumConfig;

/**
 * Refuses those changes of a controller's listeners that other nodes would not learn. They take the name
 * from their files, and in a static quorum the address too. Immutable.
 */
final class NonReconfigurableListeners {
    private static final String RESTART = "change it in server.properties of all nodes and restart";

    private NonReconfigurableListeners() {}

    /**
     * Checks a change of the listeners of a controller.
     *
     * @throws ConfigException if it changes or removes a listener that other nodes rely on
     */
    static void check(ConfigChange change) {
        NodeConfig before = change.before();
        NodeConfig after = change.after();
        ListenerName first = before.controllerListeners().get(0);
        if (!first.equals(after.controllerListeners().get(0))
                || endpoints(first, after).findAny().isEmpty()) {
            throw new ConfigException("listener=" + first.value() + " must stay the first of controller.listener.names,"
                    + " since nodes take that name from their files: " + RESTART);
        }
        AcceptedProtocols.check(change);
        InetSocketAddress voter = QuorumConfig.parseVoterConnections(new QuorumConfig(before.values()).voters())
                .get(before.nodeId());
        for (Endpoint endpoint : before.advertisedListeners(Role.CONTROLLER)) {
            ListenerName name = ListenerName.normalised(endpoint.listener());
            boolean isFixed = voter != null && (voter.getPort() == endpoint.port() || name.equals(first));
            if (isFixed && !addresses(name, before).equals(addresses(name, after))) {
                throw new ConfigException("listener=" + name.value() + " cannot change its address or protocol, since "
                        + QuorumConfig.QUORUM_VOTERS_CONFIG + " makes the quorum static: " + RESTART
                        + ", or use a dynamic quorum (docs/operate/controllers.md)");
            }
        }
    }

    private static List<String> addresses(ListenerName name, NodeConfig config) {
        boolean isFirst = name.equals(config.controllerListeners().getFirst());
        return endpoints(name, config)
                .map(one -> (isFirst ? "" : one.securityProtocol()) + "://" + Objects.toString(one.host(), "") + ":"
                        + one.port())
                .toList();
    }

    /** The configured and the advertised endpoint of a listener. */
    private static Stream<Endpoint> endpoints(ListenerName name, NodeConfig config) {
        return Stream.concat(
                        config.listeners(Role.CONTROLLER).stream(),
                        config.advertisedListeners(Role.CONTROLLER).stream())
                .filter(endpoint -> ListenerName.normalised(endpoint.listener()).equals(name));
    }
}
