package io.gregor.shared.listener;

import static org.apache.kafka.network.SocketServerConfigs.LISTENER_SECURITY_PROTOCOL_MAP_CONFIG;

import io.gregor.internal.change.ConfigChange;
import io.gregor.internal.node.NodeConfig;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.jspecify.annotations.Nullable;

/**
 * The security protocols of the controllers' listener. The nodes cannot all change at the same moment, so the port accepts two protocols while
 * the cluster moves from one to the other. Immutable.
 *
 * <pre>
 *  PLAINTEXT ◀──▶ PLAINTEXT,SSL ◀──▶ SSL,PLAINTEXT ◀──▶ SSL
 * </pre>
 *
 * @param all first the protocol with which the nodes call the controllers
 */
public record AcceptedProtocols(List<SecurityProtocol> all) {
    /** The listener's setting through which the parts of a node learn the cluster's value. */
    public static final String SETTING = "accepted.protocols";

    public static AcceptedProtocols of(SecurityProtocol... protocols) {
        return new AcceptedProtocols(List.of(protocols));
    }

    /** Returns the protocols of the first controller listener, as this node has them. */
    public static AcceptedProtocols of(NodeConfig config) {
        ListenerName listener = config.controllerListeners().getFirst();
        SecurityProtocol called = Objects.requireNonNullElseGet(
                config.values().effectiveListenerSecurityProtocolMap().get(listener),
                () -> SecurityProtocol.forName(listener.value()));
        return second(setting(config), called).map(other -> of(called, other)).orElse(of(called));
    }

    private static @Nullable Object setting(NodeConfig config) {
        return config.values()
                .originals()
                .get(config.controllerListeners().getFirst().configPrefix() + SETTING);
    }

    /** Returns the protocol that a listener accepts besides the protocol {@code own}, given the listener's {@link #SETTING}. */
    public static Optional<SecurityProtocol> second(@Nullable Object setting, SecurityProtocol own) {
        return Optional.ofNullable(setting)
                .map(text -> parse(text.toString()))
                .filter(protocols -> protocols.all.contains(own))
                .flatMap(protocols -> protocols.besides(own));
    }

    /** Reads the result of {@link #text}, or throws a {@link ConfigException}. */
    public static AcceptedProtocols parse(String text) {
        List<String> names = List.of(text.split(",", 2));
        names.forEach(ListenerEntry::checkProtocol);
        List<SecurityProtocol> all =
                names.stream().map(SecurityProtocol::forName).toList();
        if (all.size() > 1 && hasTls(all.getFirst()) == hasTls(all.getLast())) {
            throw new ConfigException("one port cannot accept both " + all.getFirst() + " and " + all.getLast()
                    + ", because their first bytes are alike: use a second listener and a rolling restart, as"
                    + " docs/operate/controllers.md describes");
        }
        return new AcceptedProtocols(all);
    }

    /**
     * Refuses a change after which this node and the other nodes would have no protocol in common. A stored value may skip steps, because a
     * starting node comes from its file.
     */
    public static void check(ConfigChange change) {
        AcceptedProtocols before = of(change.before());
        AcceptedProtocols after = of(change.after());
        boolean isOfCluster = after.text().equals(setting(change.after()));
        boolean isNeighbour = before.all.contains(after.called()) && after.all.contains(before.called());
        if (before.called() != after.called() && !(isOfCluster && (isNeighbour || change.isReplay()))) {
            String name = change.before().controllerListeners().getFirst().value();
            throw new ConfigException("listener=" + name + " must keep protocol=" + before.called() + " in "
                    + LISTENER_SECURITY_PROTOCOL_MAP_CONFIG + " until all nodes change together: run listener:set "
                    + name + " protocol=" + after.called() + " --cluster");
        }
    }

    public static boolean hasTls(SecurityProtocol protocol) {
        return protocol == SecurityProtocol.SSL || protocol == SecurityProtocol.SASL_SSL;
    }

    public static boolean hasSasl(SecurityProtocol protocol) {
        return protocol == SecurityProtocol.SASL_PLAINTEXT || protocol == SecurityProtocol.SASL_SSL;
    }

    /** Returns the protocol with which the nodes call the controllers. */
    public SecurityProtocol called() {
        return all.getFirst();
    }

    /** Returns the accepted protocol that is not this protocol. */
    public Optional<SecurityProtocol> besides(SecurityProtocol protocol) {
        return all.stream().filter(other -> other != protocol).findFirst();
    }

    /** Whether the cluster is between two protocols. */
    public boolean isMoving() {
        return all.size() > 1;
    }

    /**
     * Returns the values through which the cluster reaches a protocol. The first value keeps the protocol that the nodes call with.
     *
     * @throws ConfigException if the port cannot accept the protocol besides the present one
     */
    public List<AcceptedProtocols> stepsTo(SecurityProtocol target) {
        if (isMoving() && !all.contains(target)) {
            throw new ConfigException("the controllers still accept protocols=" + text()
                    + ": first repeat the command with one of these");
        }
        SecurityProtocol other = besides(target).orElse(null);
        return other == null
                ? List.of(this)
                : Stream.of(parse(other + "," + target), of(target, other), of(target))
                        .dropWhile(step -> step.called() != called())
                        .toList();
    }

    /** Returns the stored form, such as {@code SSL,PLAINTEXT}. */
    public String text() {
        return all.stream().map(SecurityProtocol::name).collect(Collectors.joining(","));
    }
}
