package io.gregor.itest.faults.changes;

import io.gregor.itest.faults.Node;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Owned by the thread of the changes. The listeners and credentials that the brokers have now. */
final class Wiring {
    static final String INTER_BROKER_NAME = "inter.broker.listener.name";

    Listener interBroker = Listener.REPLICATION;
    Identity certificate = Identity.RED;
    Identity login = Identity.RED;

    private final Map<Integer, Listener> secure = new HashMap<>();

    Listener secure(Node node) {
        return secure.getOrDefault(node.id(), Listener.SECURE);
    }

    void moveSecure(Node node) {
        secure.put(node.id(), secure(node).moved());
    }

    /** The settings with which a new node fits in. */
    Map<String, String> file(Node node, boolean isVoter) {
        Map<String, String> file = new TreeMap<>(Security.ofNode(node, interBroker, login));
        file.putAll(Listener.settings(node, isVoter, List.of(interBroker, secure(node))));
        file.put(INTER_BROKER_NAME, interBroker.name());
        return file;
    }

    Probe asClient(Node node) {
        return new Probe(node, secure(node).port(), Security.ofJavaClient());
    }

    Probe asBroker(Node node) {
        return asBroker(node, interBroker);
    }

    Probe asBroker(Node node, Listener listener) {
        return new Probe(node, listener.port(), Security.ofJavaClient())
                .with(Map.of("security.protocol", listener.protocol()))
                .with(certificate.presented())
                .with(Security.plainLogin(login.user()));
    }
}
