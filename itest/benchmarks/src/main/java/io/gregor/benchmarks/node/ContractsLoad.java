package io.gregor.benchmarks.node;

import com.fasterxml.jackson.databind.JsonNode;
import io.gregor.benchmarks.cluster.Cluster;
import io.gregor.benchmarks.cluster.Connections;
import io.gregor.benchmarks.cluster.FreshTopic;
import io.gregor.benchmarks.cluster.Node;
import io.gregor.benchmarks.cluster.Options;
import io.gregor.benchmarks.cluster.Request;
import io.gregor.benchmarks.cluster.Shape;
import io.gregor.benchmarks.cluster.Target;
import io.gregor.benchmarks.node.Orders.Encoding;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;

/** Gregor with a contract that rejects, beside Kafka without any check. Owned by the main thread. */
final class ContractsLoad implements Load {
    private static final String RULE = " --rule 'value.amount > 0'";
    private static final String SMALL_TOPIC = "small-orders";
    private static final int BATCH_RECORDS = 16;
    private static final int CONNECTIONS = 16;
    private static final JsonNode AVRO = Encoding.AVRO.order();
    private static final JsonNode JSON = Encoding.JSON.order();

    private final Options options;
    private final WarmUp warmUp;
    private final Map<Cluster, List<Cluster.Partition>> smallOrders = new HashMap<>();

    ContractsLoad(Options options, WarmUp warmUp) {
        this.options = options;
        this.warmUp = warmUp;
    }

    @Override
    public Shape shape() {
        return Shape.WARM_NODE;
    }

    @Override
    public void prepare(Cluster cluster) throws Exception {
        String name = SMALL_TOPIC + "-" + System.currentTimeMillis(); // that of a kept node refuses the first writes
        smallOrders.put(cluster, cluster.topic(name, PARTITIONS));
        setContract(cluster, name, Encoding.JSON, Orders.SMALL, RULE);
        warmUp.with(cluster, List.of(SmallRequest.PRODUCE));
    }

    /** Ends with a record that must be refused. */
    private static void setContract(Cluster cluster, String topic, Encoding encoding, JsonNode order, String rule)
            throws Exception {
        Cluster.Partition first = cluster.topic(topic, PARTITIONS).get(0);
        if (cluster.target() != Target.KAFKA) {
            Node node = cluster.node(1);
            Path file = Files.writeString(node.home().resolve(topic + ".schema"), encoding.schema(order));
            node.shell("plugin:enable contracts");
            node.shell("contract:set " + topic + " --mode reject " + encoding.option + " '" + file + "'" + rule);
            try (Caller caller = new Caller(first.leader())) {
                caller.requireError(
                        Request.produce(first, Request.ACKS_ALL, Request.SMALL_BATCH), Errors.INVALID_RECORD);
            }
        }
    }

    @Override
    public int maxWarmUps() {
        return 12;
    }

    @Override
    public boolean isSteady() {
        return true;
    }

    @Override
    public List<Case> cases() {
        return List.of(
                bulk("Avro", Encoding.AVRO, AVRO, "", 1),
                bulk("JSON and a rule", Encoding.JSON, JSON, RULE, 2),
                new Case("JSON and a rule, small Produce", "request", cluster -> {
                    Sample sample = SmallLoad.window(
                            cluster,
                            Request.produce(
                                    smallOrders.get(cluster),
                                    Request.ACKS_ALL,
                                    Orders.batch(1, Encoding.JSON.bytes(Orders.SMALL))),
                            CONNECTIONS);
                    return sample.with("CPU per request, us", sample.microsPerUnit(), Goal.atMost(0.7));
                }));
    }

    private Case bulk(String name, Encoding encoding, JsonNode order, String rule, double maxRatio) {
        byte[] value = encoding.bytes(order);
        MemoryRecords batch = Orders.batch(BATCH_RECORDS, value);
        return new Case(name + ", " + value.length + " B values", "MB", cluster -> {
            try (FreshTopic topic = FreshTopic.of(cluster, "bulk-orders", PARTITIONS);
                    Connections producers = Connections.producing(topic.partitions(), PARTITIONS, batch)) {
                setContract(cluster, topic.name(), encoding, order, rule);
                topic.touchMemory(options.windowBytes());
                Sample sample = Sample.of(
                        cluster,
                        () -> producers
                                        .run(options.window(), options.windowBytes() / batch.sizeInBytes())
                                        .getTotalCount()
                                * batch.sizeInBytes()
                                / 1e6);
                return sample.withCpu("CPU per GB, s", 1e-3, Goal.atMost(maxRatio));
            }
        });
    }
}
