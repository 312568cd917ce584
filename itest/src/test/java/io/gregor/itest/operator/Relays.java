package io.gregor.itest.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.operator.users.NamedConnection;
import io.gregor.itest.security.TestCertificates;
import io.gregor.itest.update.NextRelease;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/**
 * Adds, changes and removes a listener of the cluster that relays, and checks it as a client. While its key is on, each
 * name reaches its own broker through every port. A relayed connection works until one of its brokers or the listener ends.
 */
final class Relays implements Subject, AutoCloseable {
    private static final String NAME = "RELAYING";
    private static final String SET = "listener:set " + NAME + " ";
    private static final String KEY = "gregor.relay.enable=";

    /** The model of the listener. */
    private record State(int basePort, boolean isOn) {
        static final State ABSENT = new State(0, false);

        boolean isThere() {
            return !equals(ABSENT);
        }
    }

    /** The broker at whose port a connection arrives, and the one that it names. */
    private record Route(Node door, Node target) {}

    private final Site site;
    private final Changes changes;
    private final Dice dice;
    private final Path directory;
    private final Map<Route, NamedConnection> relayed = new HashMap<>();

    /** The nodes whose ports have passed since the last step. Handshakes are costly, so each is checked once. */
    private final Set<Node> passed = new HashSet<>();

    private State state = State.ABSENT;
    private int stored;
    private int certificate;
    private NextRelease release;

    Relays(Site site, Changes changes, Dice dice, Path directory) {
        this.site = site;
        this.changes = changes;
        this.dice = dice;
        this.directory = directory;
    }

    static String nameOf(Object broker) {
        return "b" + broker + ".kafka.test";
    }

    Dice dice() {
        return dice;
    }

    /** They are drawn with this subject's dice, and so are not among {@link #steps}. */
    List<Step> ownSteps() {
        return List.of(
                when("add the listener", 10, now -> !now.isThere(), this::add),
                when("turn the key on", 12, now -> now.isThere() && !now.isOn(), node -> turn(node, true)),
                when("turn the key off", 4, State::isOn, node -> turn(node, false)),
                when("move the listener", 4, State::isThere, this::move),
                when(
                        "remove the listener",
                        2,
                        State::isThere,
                        node -> change(node, "listener:remove " + NAME + " --cluster", State.ABSENT)),
                when("a change that cannot work", 2, State::isOn, this::blunder),
                when("renew the certificate", 2, State::isThere, this::renew),
                when("felix:update", 2, State::isOn, node -> node.require("felix:update io.gregor.relay")),
                when("update:apply and update:undo", 1, State::isOn, this::update));
    }

    private Step when(String kind, int weight, Predicate<State> makesSense, Consumer<Node> action) {
        return Step.command("relay: " + kind, weight, node -> {
            if (makesSense.test(state)) {
                action.accept(node);
            }
        });
    }

    /** The listener's entry in a node's {@code listeners}. */
    Optional<String> entry(Node node) {
        return Optional.of(NAME + "://" + Node.HOST + ":" + (state.basePort() + node.id()))
                .filter(any -> state.isThere());
    }

    /** All names lead to the first broker's port, as they would to a load balancer. */
    private void add(Node node) {
        State next = new State(dice.pick(site.ports().relayBases()), !dice.oneIn(4));
        change(
                node,
                "listener:add %s '{host}:{%d+node}' --protocol SSL --advertised '%s:%d' --set %s=%s --set %s%b --cluster"
                        .formatted(
                                NAME,
                                next.basePort(),
                                nameOf("{node}"),
                                next.basePort() + 1,
                                Store.KEY,
                                writeKeyStore(),
                                KEY,
                                next.isOn()),
                next);
    }

    private Path writeKeyStore() {
        Path file = directory.resolve("relay.pem");
        TestCertificates.brokersOfDomain(certificate).pem(directory.resolve("relay-" + certificate + ".pem"));
        site.script().add("cp relay-" + certificate + ".pem relay.pem");
        return TestCertificates.brokersOfDomain(certificate).pem(file);
    }

    private void turn(Node node, boolean isOn) {
        change(node, SET + KEY + isOn + " --cluster", new State(state.basePort(), isOn));
    }

    private void move(Node node) {
        dice.any(site.ports().relayBases().stream().filter(base -> base != state.basePort()))
                .ifPresent(base ->
                        change(node, SET + "'port={" + base + "+node}' --cluster", new State(base, state.isOn())));
    }

    private void blunder(Node node) {
        String value = dice.pick(List.of(
                "protocol=PLAINTEXT",
                "'advertised={host}:9094'",
                "'advertised=b{node}:9094'",
                "'advertised=" + nameOf(1) + ":{9090+node}'"));
        changes.run(
                node,
                SET + value + " --cluster" + changes.skip(),
                new Ruling(Ruling.Kind.REFUSED, "the relay could not work"));
    }

    private void renew(Node node) {
        certificate = 1 - certificate;
        writeKeyStore();
        node.require("certificate:reload " + NAME + " --cluster" + changes.skip());
    }

    private void update(Node node) {
        try {
            if (release == null) {
                release = NextRelease.in(directory, "9.0.1").changing(List.of("transport", "relay"));
            }
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
        node.require("update:apply " + release.directory() + " --for 100ms");
        checkPorts(node);
        node.require("update:undo --for 100ms");
    }

    private void change(Node node, String command, State next) {
        if (dice.oneIn(10)) {
            changes.run(node, command + changes.skip() + " --dry-run", Ruling.ACCEPTED);
            site.script().count("dry runs");
        } else {
            store(node, command, next);
        }
    }

    /** Offers the change to an undo until the next one of this listener. */
    private void store(Node node, String command, State next) {
        String output =
                changes.run(node, command + changes.skip(), Ruling.ACCEPTED).orElseThrow();
        State before = state;
        int serial = ++stored;
        state = next;
        changes.remember(node, output, undo -> {
            boolean isLatest = stored == serial && node.isUp();
            if (isLatest) {
                store(node, undo, before);
            }
            return isLatest;
        });
    }

    @Override
    public void follow(Node node) {
        passed.remove(node);
        relayed.keySet().stream()
                .filter(route -> !state.isThere()
                        || !route.door().isUp()
                        || !route.target().isUp())
                .toList()
                .forEach(route -> relayed.remove(route).close());
    }

    @Override
    public void checkAtOnce(Node node) {
        check(node);
    }

    @Override
    public void check(Node node) {
        if (!passed.contains(node)) {
            checkPorts(node);
            passed.add(node);
        }
    }

    private void checkPorts(Node door) {
        relayed.forEach((route, connection) -> {
            if (route.door().equals(door)) {
                connection.assertServedBy(route.target().id());
                site.script().count("calls on old relayed connections");
            }
        });
        for (int base : site.ports().relayBases()) {
            if (base == state.basePort()) {
                site.running().forEach(target -> visit(new Route(door, target)));
            } else {
                assertThat(Answer.of(base + door.id(), SecurityProtocol.PLAINTEXT)
                                .security())
                        .as("port=%d, which listener=%s of %s does not have", base + door.id(), NAME, door)
                        .isEqualTo(Answer.CLOSED);
            }
        }
    }

    /** Without the key, the door serves every name itself. The first relayed connection of each route stays open. */
    private void visit(Route route) {
        Node server = state.isOn() ? route.target() : route.door();
        NamedConnection connection = new NamedConnection(
                new InetSocketAddress(Node.HOST, state.basePort() + route.door().id()),
                nameOf(route.target().id()));
        try {
            connection.assertServedBy(server.id());
            if (!server.equals(route.door())) {
                site.script().count("relayed connections");
                relayed.putIfAbsent(route, connection);
            }
        } finally {
            if (!relayed.containsValue(connection)) {
                connection.close();
            }
        }
    }

    @Override
    public void close() {
        relayed.values().forEach(NamedConnection::close);
    }
}
