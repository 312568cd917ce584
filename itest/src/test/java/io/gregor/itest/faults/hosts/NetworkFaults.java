package io.gregor.itest.faults.hosts;

import io.gregor.itest.faults.Fault;
import io.gregor.itest.faults.Fault.Effect;
import io.gregor.itest.faults.Node;
import io.gregor.itest.faults.Part;
import io.gregor.itest.faults.Testbed;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;

/** Immutable. Lost packets and slow links. */
public final class NetworkFaults implements Part {
    /** Outgoing connections have higher ports. */
    private static final String TO_LISTENERS = " tcp dport < 32768";

    @Override
    public List<Fault> faults() {
        return List.of(
                new Fault("isolate", NetworkFaults::isolate),
                new Fault("minority", NetworkFaults::minority),
                new Fault("one-way", NetworkFaults::oneWay),
                new Fault("all-to-one", NetworkFaults::allToOne),
                new Fault("delay", NetworkFaults::delay),
                new Fault("slow-link", NetworkFaults::slowLink));
    }

    private static Effect isolate(Testbed testbed, Random random) {
        Node node = Victims.one(testbed, random);
        return new Effect(
                node + " loses all other nodes and the clients",
                Network.drop(node.id(), Map.of("input", "", "output", "")));
    }

    private static Effect minority(Testbed testbed, Random random) {
        List<Node> minority = Victims.minority(testbed, random);
        String others = others(testbed, minority);
        List<Runnable> heals = minority.stream()
                .map(node ->
                        Network.drop(node.id(), Map.of("input", "ip saddr " + others, "output", "ip daddr " + others)))
                .toList();
        return new Effect(
                Victims.names(minority) + " cut off from the other nodes; clients reach all",
                () -> heals.forEach(Runnable::run));
    }

    private static Effect oneWay(Testbed testbed, Random random) {
        Node node = Victims.one(testbed, random);
        return random.nextBoolean()
                ? new Effect(node + " receives, but cannot send", Network.drop(node.id(), Map.of("output", "")))
                : new Effect(
                        node + " responds, but its own requests are lost",
                        Network.drop(node.id(), Map.of("output", TO_LISTENERS)));
    }

    private static Effect allToOne(Testbed testbed, Random random) {
        Node node = Victims.one(testbed, random);
        return new Effect(
                "the requests of all other nodes to " + node + " are lost",
                Network.drop(node.id(), Map.of("input", "ip saddr " + others(testbed, List.of(node)) + TO_LISTENERS)));
    }

    private static Effect delay(Testbed testbed, Random random) {
        Node node = Victims.one(testbed, random);
        int delayMs = 50 << random.nextInt(5);
        return new Effect(node + ", " + delayMs + " ms each way", Network.delay(node.id(), delayMs));
    }

    private static Effect slowLink(Testbed testbed, Random random) {
        Node node = Victims.one(testbed, random);
        int kbitPerSecond = 32 << random.nextInt(4);
        return new Effect(node + ", " + kbitPerSecond + " kbit/s", Network.limit(node.id(), kbitPerSecond));
    }

    private static String others(Testbed testbed, List<Node> victims) {
        return testbed.nodes().stream()
                .filter(node -> !victims.contains(node))
                .map(Node::address)
                .collect(Collectors.joining(", ", "{ ", " }"));
    }
}
