package io.gregor.itest.faults.hosts;

import io.gregor.itest.faults.Node;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.utils.Utils;

/** Immutable. The configuration of a node before the parts edit it, the same for Gregor and Kafka. */
final class NodeSettings {
    static final Duration SESSION = Duration.ofSeconds(6);

    private NodeSettings() {}

    static Map<String, String> of(Node node, List<Node> voters) {
        Map<String, String> settings = new TreeMap<>(common());
        String listeners = "CLIENT://%1$s:%2$s,REPLICATION://%1$s:%3$s"
                .formatted(node.address(), Node.CLIENT_PORT, Node.REPLICATION_PORT);
        boolean isVoter = voters.contains(node);
        settings.put("node.id", String.valueOf(node.id()));
        settings.put("process.roles", isVoter ? "broker,controller" : "broker");
        settings.put("listeners", isVoter ? listeners + ",CONTROLLER://" + controller(node) : listeners);
        settings.put("log.dirs", node.dataDirectory().toString());
        settings.put("broker.session.timeout.ms", String.valueOf(SESSION.toMillis()));
        settings.put(
                "controller.quorum.voters",
                voters.stream()
                        .map(voter -> voter.id() + "@" + controller(voter))
                        .collect(Collectors.joining(",")));
        return settings;
    }

    private static String controller(Node node) {
        return node.address() + ":" + Node.CONTROLLER_PORT;
    }

    private static Map<String, String> common() {
        try {
            return Utils.propsToStringMap(Utils.loadProps("faults/node.properties"));
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
    }
}
