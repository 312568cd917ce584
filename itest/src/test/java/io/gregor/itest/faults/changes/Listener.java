package io.gregor.itest.faults.changes;

import io.gregor.itest.faults.Node;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Immutable. A listener that has the same port on all hosts. */
record Listener(String name, int port, String protocol) {
    static final String SASL_SSL = "SASL_SSL";
    static final Listener CLIENT = new Listener("CLIENT", Node.CLIENT_PORT, "PLAINTEXT");
    static final Listener CONTROLLER = new Listener("CONTROLLER", Node.CONTROLLER_PORT, "PLAINTEXT");
    static final Listener REPLICATION = new Listener("REPLICATION", Node.REPLICATION_PORT, SASL_SSL);

    /** The listener of the load. */
    static final Listener SECURE = new Listener("SECURE", 9095, SASL_SSL);

    /** Takes turns with REPLICATION. */
    static final Listener INTERNAL = new Listener("INTERNAL", 9096, SASL_SSL);

    static final Listener EXTRA = new Listener("EXTRA", 9097, "PLAINTEXT");

    /** On the other of its two ports, such as 9095 and 9195. */
    Listener moved() {
        return new Listener(name, port < 9100 ? port + 100 : port - 100, protocol);
    }

    Listener speaking(String other) {
        return new Listener(name, port, other);
    }

    String key(String suffix) {
        return "listener.name." + name.toLowerCase(Locale.ROOT) + "." + suffix;
    }

    /** The settings of a node with these listeners and those that never change. */
    static Map<String, String> settings(Node node, boolean isVoter, List<Listener> changing) {
        List<Listener> all =
                Stream.concat(Stream.of(CLIENT, CONTROLLER), changing.stream()).toList();
        Map<String, String> settings = new HashMap<>();
        settings.put(
                "listeners",
                joined(all.stream().filter(one -> isVoter || !one.equals(CONTROLLER)), one -> one.at(node.address())));
        settings.put("listener.security.protocol.map", joined(all.stream(), one -> one.name + ":" + one.protocol));
        if (Changes.usesRelay()) {
            settings.put(
                    "advertised.listeners",
                    joined(
                            all.stream().filter(one -> !one.equals(CONTROLLER)),
                            one -> one.at(
                                    one.name.equals(SECURE.name) ? LoadBalancer.nameOf(node.id()) : node.address())));
        }
        return settings;
    }

    private String at(String host) {
        return name + "://" + host + ":" + port;
    }

    private static String joined(Stream<Listener> listeners, Function<Listener, String> entry) {
        return listeners.map(entry).collect(Collectors.joining(","));
    }
}
