package io.gregor.benchmarks.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gregor.benchmarks.cluster.Cluster;
import io.gregor.benchmarks.cluster.Connections;
import io.gregor.benchmarks.cluster.Node;
import io.gregor.benchmarks.cluster.Options;
import io.gregor.benchmarks.cluster.Shape;
import io.gregor.benchmarks.cluster.Target;
import io.gregor.benchmarks.node.Orders.Encoding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.record.internal.MemoryRecords;

/** A consumer reads orders under a mask of one field, under one of all but two, and the same from a topic without one. Owned by the main thread. */
final class MasksLoad implements Load {
    /** Without {@code value.}, which release 0.2 would take for a field. */
    private static final String FIELD = "customer.email";

    private static final List<String> LISTED = List.of("id", "amount");
    private static final int BATCH_RECORDS = 16;

    /** Each topic has this part of {@code --window-mb}. */
    private static final int TOPIC_DIVISOR = 8;

    /** {@link Cluster#topic} writes one record that is no order. */
    private static final long FIRST_OFFSET = 1;

    private final Options options;
    private final Set<Target> onlyJson = EnumSet.noneOf(Target.class);

    private enum Form {
        UNMASKED,
        MASKED,
        LISTED
    }

    MasksLoad(Options options) {
        this.options = options;
    }

    @Override
    public Shape shape() {
        return Shape.WARM_NODE;
    }

    @Override
    public boolean runsOn(Target target) {
        return target != Target.KAFKA;
    }

    @Override
    public boolean runsOn(Target target, Case each) {
        return !onlyJson.contains(target) || each.name().equals(name(Encoding.JSON));
    }

    @Override
    public void prepare(Cluster cluster) throws Exception {
        Node node = cluster.node(1);
        node.shell("plugin:enable transforms");
        if (cluster.target() == Target.BASELINE
                && !node.shell("transform:set --help").contains("--accept-schema")) {
            onlyJson.add(cluster.target());
        }
        for (Encoding encoding : Encoding.values()) {
            Case each = of(encoding);
            if (options.wantsCase(each.name()) && runsOn(cluster.target(), each)) {
                for (Form form : Form.values()) {
                    fill(cluster, topic(encoding, form), encoding);
                }
                mask(node, encoding, Form.MASKED, "--mask " + FIELD);
                if (cluster.target() != Target.BASELINE) {
                    mask(
                            node,
                            encoding,
                            Form.LISTED,
                            "--mask-all-except " + String.join(" --mask-all-except ", LISTED));
                }
            }
        }
    }

    private void fill(Cluster cluster, String topic, Encoding encoding) throws Exception {
        if (!cluster.node(1).partitionDirectories(topic).isEmpty()) {
            return;
        }
        MemoryRecords batch = Orders.batch(BATCH_RECORDS, encoding.bytes(encoding.order()));
        for (Cluster.Partition partition : cluster.topic(topic, PARTITIONS)) {
            try (Connections producer = Connections.producing(List.of(partition), 1, batch)) {
                producer.run(
                        Duration.ofHours(1), options.windowBytes() / TOPIC_DIVISOR / PARTITIONS / batch.sizeInBytes());
            }
        }
    }

    /** Without a registry, a mask takes a binary format's schema from the topic's contract. */
    private void mask(Node node, Encoding encoding, Form form, String rule) throws IOException {
        String topic = topic(encoding, form);
        if (encoding != Encoding.JSON) {
            Path file = Files.writeString(node.home().resolve(topic + ".schema"), encoding.schema(encoding.order()));
            node.shell("plugin:enable contracts");
            node.shell("contract:set " + topic + " " + encoding.option + " '" + file + "'");
        }
        node.shell("transform:set " + topic + " emails " + rule);
    }

    private String topic(Encoding encoding, Form form) {
        return form.name().toLowerCase(Locale.ROOT) + "-" + encoding.title.toLowerCase(Locale.ROOT) + "-"
                + options.number("--window-mb");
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
        return Stream.of(Encoding.values()).map(this::of).toList();
    }

    private static String name(Encoding encoding) {
        return "masked " + encoding.title + ", " + encoding.bytes(encoding.order()).length + " B values";
    }

    private Case of(Encoding encoding) {
        return new Case(name(encoding), "MB", cluster -> {
            Sample plain =
                    consume(cluster, encoding, Form.UNMASKED, options.window().dividedBy(2));
            Sample masked = consume(cluster, encoding, Form.MASKED, options.window());
            if (cluster.target() != Target.BASELINE) {
                masked = masked.with(
                        "all but two: CPU per GB, s",
                        consume(cluster, encoding, Form.LISTED, options.window())
                                        .microsPerUnit()
                                / 1e3);
            }
            return masked.with("no mask: CPU per GB, s", plain.microsPerUnit() / 1e3)
                    .with("mask: CPU per GB, s", masked.microsPerUnit() / 1e3)
                    .with("mask: MB/s", masked.unitsPerSecond());
        });
    }

    /** Counts the values as they are stored, so that it does not matter how much the mask shortens them. */
    private Sample consume(Cluster cluster, Encoding encoding, Form form, Duration window) throws Exception {
        int storedBytes = encoding.bytes(encoding.order()).length;
        byte[] expected = encoding.bytes(
                switch (form) {
                    case UNMASKED -> encoding.order();
                    case MASKED -> masked(encoding.order());
                    case LISTED -> listed(encoding);
                });
        try (var consumer = new Clients(cluster).consumer(topic(encoding, form))) {
            long records = consumer.endOffsets(consumer.assignment()).values().stream()
                    .mapToLong(end -> end - FIRST_OFFSET)
                    .sum();
            return Sample.of(cluster, () -> {
                long endNs = System.nanoTime() + window.toNanos();
                long read = 0;
                do {
                    readAll(consumer, records, expected);
                    read += records;
                } while (System.nanoTime() - endNs < 0);
                return read * storedBytes / 1e6;
            });
        }
    }

    private static JsonNode masked(ObjectNode order) {
        order.withObjectProperty("customer").put("email", "***");
        return order;
    }

    /** JSON has no schema here, so its other fields are left out. */
    private static JsonNode listed(Encoding encoding) {
        ObjectNode kept = encoding.order().retain(LISTED);
        return encoding == Encoding.JSON ? kept : ((ObjectNode) neutral(encoding.order())).setAll(kept);
    }

    private static JsonNode neutral(JsonNode value) {
        JsonNodeFactory nodes = JsonNodeFactory.instance;
        value.properties().forEach(field -> field.setValue(neutral(field.getValue())));
        return switch (value.getNodeType()) {
            case ARRAY ->
                nodes.arrayNode()
                        .addAll(value.valueStream().map(MasksLoad::neutral).toList());
            case STRING -> nodes.textNode("***");
            case NUMBER -> value.isIntegralNumber() ? nodes.numberNode(0) : nodes.numberNode(0.0);
            case BOOLEAN -> nodes.booleanNode(false);
            default -> value;
        };
    }

    private static void readAll(KafkaConsumer<byte[], byte[]> consumer, long records, byte[] expected) {
        consumer.assignment().forEach(partition -> consumer.seek(partition, FIRST_OFFSET));
        for (long left = records; left > 0; ) {
            var polled = consumer.poll(Duration.ofMillis(Connections.SILENCE_LIMIT_MS));
            if (polled.isEmpty()) {
                throw new IllegalStateException("the consumer misses records=" + left + " of " + consumer.assignment());
            }
            left -= polled.count();
            for (var record : polled) {
                if (!Arrays.equals(record.value(), expected)) {
                    throw new IllegalStateException(
                            "a value is not the expected one: topic=" + record.topic() + " offset=" + record.offset());
                }
            }
        }
    }
}
