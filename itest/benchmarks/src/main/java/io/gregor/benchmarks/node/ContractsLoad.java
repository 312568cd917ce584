package io.gregor.benchmarks.node;

import com.fasterxml.jackson.databind.JsonNode;
import io.gregor.benchmarks.cluster.Cluster;
import io.gregor.benchmarks.cluster.Connections;
import io.gregor.benchmarks.cluster.Options;
import io.gregor.benchmarks.cluster.Request;
import io.gregor.benchmarks.cluster.Shape;
import io.gregor.benchmarks.cluster.Target;
import io.gregor.benchmarks.cluster.WrittenPages;
import io.gregor.testkit.Commands;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;

/** Gregor with a contract that rejects, beside Kafka without any check. Owned by the main thread. */
final class ContractsLoad implements Load {
    private static final String RULE = " --rule 'value.amount > 0'";
    private static final int BATCH_RECORDS = 16;
    private static final int CONNECTIONS = 16;
    private static final JsonNode AVRO = Orders.order(61);
    private static final JsonNode JSON = Orders.order(44);

    private final Options options;
    private final WarmUp warmUp;
    private final Map<List<?>, List<Cluster.Partition>> partitions = new HashMap<>();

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
        prepare(cluster, "avro-orders", "--avro", Orders.avroSchema("order", AVRO), "");
        prepare(cluster, "json-orders", "--json-schema", Orders.jsonSchema(JSON), RULE);
        prepare(cluster, "small-orders", "--json-schema", Orders.jsonSchema(Orders.SMALL), RULE);
        warmUp.with(cluster, List.of(SmallRequest.PRODUCE));
    }

    /** Ends with a record that must be refused. */
    private void prepare(Cluster cluster, String topic, String option, JsonNode schema, String rule) throws Exception {
        List<Cluster.Partition> all = cluster.topic(topic, PARTITIONS);
        partitions.put(List.of(cluster, topic), all);
        Cluster.Partition first = all.get(0);
        if (cluster.target() == Target.GREGOR) {
            Path home = cluster.node(1).home();
            Path file = Files.writeString(home.resolve(topic + ".json"), schema.toString())
                    .toAbsolutePath();
            for (String command : List.of(
                    "plugin:enable contracts",
                    "contract:set " + topic + " --mode reject " + option + " '" + file + "'" + rule)) {
                Commands.run(List.of(
                        cluster.options().path("--dist").resolve("bin/gregor").toString(),
                        "shell",
                        "--home",
                        home.toString(),
                        command));
            }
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
                bulk("Avro", "avro-orders", Orders.avro(AVRO), 1),
                bulk("JSON and a rule", "json-orders", Utils.utf8(JSON.toString()), 2),
                new Case("JSON and a rule, small Produce", "request", cluster -> {
                    Sample sample = SmallLoad.window(
                            cluster,
                            Request.produce(
                                    partitions.get(List.of(cluster, "small-orders")),
                                    Request.ACKS_ALL,
                                    batch(1, Utils.utf8(Orders.SMALL.toString()))),
                            CONNECTIONS);
                    return sample.with("CPU per request, us", sample.microsPerUnit(), Goal.atMost(0.7));
                }));
    }

    private Case bulk(String name, String topic, byte[] value, double maxRatio) {
        MemoryRecords batch = batch(BATCH_RECORDS, value);
        return new Case(name + ", " + value.length + " B values", "MB", cluster -> {
            try (Connections producers =
                    Connections.producing(partitions.get(List.of(cluster, topic)), PARTITIONS, batch)) {
                Sample sample = Sample.of(
                        cluster,
                        () -> producers
                                        .run(options.window(), options.windowBytes() / batch.sizeInBytes())
                                        .getTotalCount()
                                * batch.sizeInBytes()
                                / 1e6);
                WrittenPages.discard(cluster, topic);
                return sample.with("CPU per GB, s", sample.microsPerUnit() / 1e3, Goal.atMost(maxRatio));
            }
        });
    }

    private static MemoryRecords batch(int count, byte[] value) {
        return MemoryRecords.withRecords(
                Compression.NONE,
                Collections.nCopies(count, new SimpleRecord(System.currentTimeMillis(), value))
                        .toArray(SimpleRecord[]::new));
    }
}
