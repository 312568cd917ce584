package io.gregor.itest.faults.work;

import io.gregor.itest.faults.Node;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.requests.MetadataResponse;

/**
 * Owned by its own thread. A worker with raw connections to the listener CLIENT. Its errors are not those of an
 * application, so they are only logged, and not when they repeat.
 */
abstract class Probe extends Worker {
    private final Map<Integer, Wire> wires = new HashMap<>();
    private final Set<String> logged = new HashSet<>();

    Probe(String name, Work work) {
        super(name, work);
    }

    /** One round, after which the connections stay open also if it throws. */
    abstract void probe();

    @Override
    void session() {
        try {
            while (pause(250)) {
                try {
                    probe();
                    succeeded();
                    logged.clear();
                } catch (KafkaException error) {
                    failed(error);
                }
            }
        } finally {
            wires.values().forEach(Wire::close);
        }
    }

    @Override
    final void failed(RuntimeException error) {
        if (logged.add(error.toString())) {
            work.log(name, error);
        }
    }

    /** This probe's connection to a broker, which is replaced if it has closed. */
    final Wire wire(int broker) {
        return wires.compute(broker, (id, wire) -> wire != null && wire.isOpen() ? wire : connect(broker));
    }

    final Wire connect(int broker) {
        Node node = work.testbed().nodes().stream()
                .filter(one -> one.id() == broker)
                .findAny()
                .orElseThrow(() -> new KafkaException("there is no broker=" + broker));
        return new Wire(node.address(), Node.CLIENT_PORT, work.findings());
    }

    final Wire anyWire() {
        List<Node> voters = work.testbed().voters();
        return wire(voters.get(random.nextInt(voters.size())).id());
    }

    /** What one broker knows of the topic's partition with this number, modulo the number of partitions. */
    static MetadataResponsePartition describe(Wire wire, String topic, int number) {
        var response = (MetadataResponse) wire.call(Requests.metadata(List.of(topic)));
        var partitions = response.data().topics().stream()
                .flatMap(one -> one.partitions().stream())
                .toList();
        return partitions.stream()
                .filter(one -> one.partitionIndex() == number % partitions.size())
                .findAny()
                .orElseThrow(() -> new KafkaException("no metadata of topic=" + topic));
    }
}
