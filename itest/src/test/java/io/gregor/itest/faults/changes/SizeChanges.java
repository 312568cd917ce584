package io.gregor.itest.faults.changes;

import io.gregor.itest.faults.Node;
import io.gregor.itest.faults.Testbed;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Owned by the thread of the changes. Changes thread counts and limits. The values stay, so restarts meet them. */
final class SizeChanges {
    private static final List<String> THREADS =
            List.of("num.network.threads", "num.io.threads", "num.replica.fetchers");

    /** The load can work with each of these values. */
    private static final Map<String, List<Integer>> LIMITS = Map.of(
            "max.connections", List.of(500, 5000),
            "max.connections.per.ip", List.of(300, 3000),
            "max.connection.creation.rate", List.of(50, 1000),
            "message.max.bytes", List.of(2 << 20, 4 << 20));

    /** Kafka reads these only at its start. */
    private static final Map<String, List<Integer>> GREGOR_LIMITS = Map.of(
            "queued.max.requests", List.of(2, 20, 500),
            "queued.max.request.bytes", List.of(16 << 20, -1),
            "socket.request.max.bytes", List.of(8 << 20, 16 << 20),
            "connections.max.idle.ms", List.of(30_000, 600_000));

    private final Testbed testbed;
    private final Settings settings;
    private final Set<Integer> doubled = new HashSet<>();

    SizeChanges(Testbed testbed, Settings settings) {
        this.testbed = testbed;
        this.settings = settings;
    }

    String resizeThreads() {
        return testbed.nodes().stream()
                .map(this::resize)
                .collect(Collectors.joining(", ", "network, handler and fetcher threads: ", ""));
    }

    private String resize(Node node) {
        boolean halves = doubled.remove(node.id());
        if (!halves) {
            doubled.add(node.id());
        }
        Map<String, String> counts = new LinkedHashMap<>();
        for (String key : THREADS) {
            int count = Integer.parseInt(settings.value(node, key));
            counts.put(key, String.valueOf(halves ? count / 2 : count * 2));
        }
        settings.set(node, counts);
        return String.join("/", counts.values()) + " on node " + node.id();
    }

    String changeLimits(Random random) {
        Map<String, String> values = choose(LIMITS, random);
        if (!testbed.isKafka()) {
            values.putAll(choose(GREGOR_LIMITS, random));
        }
        settings.setOnAll(node -> values);
        return values.entrySet().stream().map(Object::toString).collect(Collectors.joining(" "));
    }

    private static Map<String, String> choose(Map<String, List<Integer>> choices, Random random) {
        Map<String, String> chosen = new TreeMap<>();
        new TreeMap<>(choices)
                .forEach((key, values) -> chosen.put(
                        key, values.get(random.nextInt(values.size())).toString()));
        return chosen;
    }
}
