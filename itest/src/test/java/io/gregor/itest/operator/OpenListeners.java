package io.gregor.itest.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.testkit.RawClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.requests.DescribeConfigsRequest;
import org.apache.kafka.common.requests.DescribeConfigsResponse;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/** Knows which listeners are open and which wait, and checks every port of the run as a client. */
final class OpenListeners implements Subject {
    private final Site site;
    private final Machines machines;
    private final Relays relays;
    private final Map<Node, Map<String, Listener>> open = new HashMap<>();

    /** What each port has last been seen to present. Handshakes are costly, so only the others are also checked at once. */
    private final Map<Integer, String> seen = new HashMap<>();

    OpenListeners(Site site, Machines machines, Relays relays) {
        this.site = site;
        this.machines = machines;
        this.relays = relays;
    }

    /** The node's open listeners by name. */
    Map<String, Listener> of(Node node) {
        return open.getOrDefault(node, Map.of());
    }

    /** Whether a listener is open with TLS, and the file of its key store exists. */
    boolean canReload(Node node, String name) {
        Listener listener = of(node).get(name);
        return listener != null && listener.hasTls() && machines.has(node, Store.of(node.layers(), name));
    }

    @Override
    public Ruling judge(Node node, Layers before, Layers after) {
        Ruling ruling =
                Ruling.ACCEPTED.unspecifiedIf(after.reloaded().hasPortTwice(), "two listeners start on one port");
        if (!node.isUp()) {
            return ruling;
        }
        return after.listeners().keySet().stream()
                .map(name -> judge(node, name, before, after))
                .reduce(ruling.refusedIf(after.hasPortTwice(), "two listeners have one port"), Ruling::and);
    }

    /** Only a new port or new security must work, so a listener that waits does not hold up other changes. */
    private Ruling judge(Node node, String name, Layers before, Layers after) {
        Listener old = before.listeners().get(name);
        Listener next = after.listeners().get(name);
        Store store = Store.of(after, name);
        boolean isNewPort = old == null || old.basePort() != next.basePort();
        boolean isNewStore = old == null || !old.hasTls() || Store.of(before, name) != store;
        boolean lacksStore = next.hasTls() && !machines.has(node, store);
        String key = Listener.key(name, Store.KEY);
        boolean isSetAgain = Stream.of(Scope.values())
                .anyMatch(scope ->
                        before.stored(scope).get(key) != after.stored(scope).get(key));
        return Ruling.ACCEPTED
                .refusedIf(isNewPort && machines.isTaken(next.port(node)), node + " lacks the port of " + name)
                .refusedIf(isNewStore && lacksStore, node + " lacks the key store of " + name)
                .unspecifiedIf(isSetAgain && lacksStore, "a missing key store only moves to another layer");
    }

    /** A listener opens once it has its port and its key store, and then no longer needs the store's file. */
    @Override
    public void follow(Node node) {
        Map<String, Listener> next = new TreeMap<>();
        if (node.isUp()) {
            node.layers().listeners().forEach((name, listener) -> {
                boolean hasKey = !listener.hasTls()
                        || of(node).containsKey(name)
                        || machines.has(node, Store.of(node.layers(), name));
                if (hasKey && !machines.isTaken(listener.port(node))) {
                    next.put(name, listener);
                }
            });
        }
        open.put(node, next);
    }

    @Override
    public void checkAtOnce(Node node) {
        of(node).forEach((name, listener) -> {
            if (!security(node, name).equals(seen.get(listener.port(node)))) {
                checkSecurity(node, name);
            }
        });
    }

    @Override
    public void check(Node node) {
        List<Integer> unused = new ArrayList<>(site.ports().bases());
        node.layers().listeners().forEach((name, listener) -> {
            unused.remove(Integer.valueOf(listener.basePort()));
            if (of(node).containsKey(name)) {
                assertThat(checkSecurity(node, name).brokers())
                        .as("Metadata from listener=%s of %s", name, node)
                        .isEqualTo(advertised(name));
            } else {
                checkWaiting(node, name, listener.port(node));
            }
        });
        unused.forEach(base -> seen.remove(base + node.id()));
        unused.stream()
                .map(base -> base + node.id())
                .filter(port -> !machines.isTaken(port))
                .forEach(port -> assertThat(
                                Answer.of(port, SecurityProtocol.PLAINTEXT).security())
                        .as("port=%d, which no listener of %s has", port, node)
                        .isEqualTo(Answer.CLOSED));
        String listeners = ServerProperties.listeners(site, node, node.layers())
                + relays.entry(node).map(entry -> "," + entry).orElse("");
        assertThat(described(node).split(",", -1))
                .as("the listeners in DescribeConfigs of %s", node)
                .containsExactlyInAnyOrder(listeners.split(",", -1));
    }

    private Answer checkSecurity(Node node, String name) {
        Listener listener = of(node).get(name);
        Answer answer = Answer.of(listener.port(node), listener.protocol());
        assertThat(answer.security())
                .as("listener=%s of %s on port=%d", name, node, listener.port(node))
                .isEqualTo(security(node, name));
        seen.put(listener.port(node), answer.security());
        return answer;
    }

    private String security(Node node, String name) {
        return of(node).get(name).hasTls()
                ? Answer.tls(machines.certificate(node, Store.of(node.layers(), name)))
                : Answer.PLAINTEXT;
    }

    private void checkWaiting(Node node, String name, int port) {
        if (!machines.isTaken(port)) {
            for (SecurityProtocol protocol : List.of(SecurityProtocol.PLAINTEXT, SecurityProtocol.SSL)) {
                assertThat(Answer.of(port, protocol).security())
                        .as("the waiting listener=%s of %s on port=%d", name, node, port)
                        .isIn(Answer.CLOSED, Answer.SILENT);
            }
        }
        assertThat(node.ask("node:status").output())
                .as("the status of %s", node)
                .contains("listener=" + name + " is waiting");
    }

    private Map<Integer, String> advertised(String name) {
        return site.nodes().stream()
                .filter(node -> of(node).containsKey(name))
                .collect(Collectors.toMap(Node::id, node -> of(node).get(name).advertised(node)));
    }

    private static String described(Node node) {
        var resource = new DescribeConfigsRequestData.DescribeConfigsResource()
                .setResourceType(ConfigResource.Type.BROKER.id())
                .setResourceName(String.valueOf(node.id()))
                .setConfigurationKeys(List.of("listeners"));
        var request =
                new DescribeConfigsRequest.Builder(new DescribeConfigsRequestData().setResources(List.of(resource)));
        try (RawClient client = RawClient.connect(node.port())) {
            var response = (DescribeConfigsResponse) client.call(request.build(), 0);
            return response.data().results().get(0).configs().get(0).value();
        } catch (IOException fault) {
            throw new AssertionError(node + " does not describe its settings", fault);
        }
    }
}
