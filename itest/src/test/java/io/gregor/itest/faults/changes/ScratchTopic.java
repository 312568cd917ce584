package io.gregor.itest.faults.changes;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.cluster.Waits;
import io.gregor.itest.faults.Node;
import io.gregor.itest.faults.Testbed;
import io.gregor.testkit.history.Promises;
import io.gregor.testkit.history.Promises.Position;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicCollection;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicIdException;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Owned by the thread of a fault or of the changes. A topic of its own, which it may delete and make again, and the
 * check of its records. The load and the other changes leave it alone.
 */
public final class ScratchTopic {
    static final String PREFIX = "scratch-";
    private static final long READ_STALL_MS = 15_000;

    private final Testbed testbed;
    private final Steps steps;
    private final String name;
    private List<TopicPartition> partitions = List.of();
    private Uuid id = Uuid.ZERO_UUID;
    private Promises promises;
    private long timestampMs;

    ScratchTopic(Testbed testbed, Steps steps, String name) {
        this.testbed = testbed;
        this.steps = steps;
        this.name = PREFIX + name;
    }

    /** Creates a topic with one partition and some records, for a fault that has the cluster to itself. */
    public static ScratchTopic ofFault(Testbed testbed, String name, List<Node> replicas, Map<String, String> configs) {
        ScratchTopic topic = new ScratchTopic(testbed, Steps.withinAFault(), name);
        topic.create(1, replicas, configs);
        topic.write(10);
        return topic;
    }

    public TopicPartition partition() {
        return partitions.get(0);
    }

    List<TopicPartition> partitions() {
        return partitions;
    }

    boolean exists() {
        return !partitions.isEmpty();
    }

    Uuid id() {
        return id;
    }

    /** The values of the acknowledged records. */
    public List<String> acknowledged() {
        return promises.acknowledged();
    }

    /** All partitions get the same replicas. Returns when no node knows an earlier topic of this name any more. */
    void create(int count, List<Node> replicas, Map<String, String> configs) {
        List<Integer> ids = replicas.stream().map(Node::id).toList();
        Map<String, String> all = new HashMap<>(configs);
        all.put("min.insync.replicas", String.valueOf(Math.min(2, ids.size())));
        NewTopic topic = new NewTopic(
                        name, IntStream.range(0, count).boxed().collect(Collectors.toMap(index -> index, index -> ids)))
                .configs(all);
        steps.await(
                "create " + name,
                () -> finish(testbed.admin().createTopics(List.of(topic)).all(), TopicExistsException.class));
        Uuid earlier = id;
        steps.awaitOnAll(testbed.voters(), "the new " + name, node -> {
            id = idAt(node);
            assertThat(id).isNotIn(Uuid.ZERO_UUID, earlier);
        });
        partitions = IntStream.range(0, count)
                .mapToObj(index -> new TopicPartition(name, index))
                .toList();
        promises = new Promises(id.toString());
    }

    private Uuid idAt(Node node) {
        var response =
                (MetadataResponse) Probe.of(node).call(new MetadataRequest.Builder(List.of(name), false).build());
        return response.data().topics().find(name).topicId();
    }

    /** Deletes by id, so that an attempt that a fault has delayed cannot hit the next topic. */
    public void delete() {
        steps.await(
                "delete " + name,
                () -> finish(
                        testbed.admin()
                                .deleteTopics(TopicCollection.ofTopicIds(List.of(id)))
                                .all(),
                        UnknownTopicIdException.class));
        partitions = List.of();
    }

    /** @param isDone the error of a call whose earlier attempt has succeeded without a response */
    private static void finish(Future<Void> call, Class<?> isDone) {
        try {
            Waits.get(call);
        } catch (IllegalStateException failed) {
            if (!isDone.isInstance(failed.getCause())) {
                throw failed;
            }
        }
    }

    /**
     * Adds records to each partition with acks=all, and returns the offsets of the last ones. Each is a batch of its
     * own, and is later than the one before, so with {@code segment.ms=1} it rolls a segment.
     */
    public Map<TopicPartition, Long> write(int count) {
        return steps.read("write to " + name, () -> {
            Map<TopicPartition, Long> last = new HashMap<>();
            var producer = new KafkaProducer<>(
                    client(Map.of("delivery.timeout.ms", 15_000, "max.block.ms", 10_000, "linger.ms", 0)),
                    new StringSerializer(),
                    new StringSerializer());
            try {
                for (int round = 0; round < count; round++) {
                    timestampMs = Math.max(timestampMs + 10, System.currentTimeMillis());
                    partitions.forEach(partition -> last.put(partition, send(producer, partition.partition())));
                }
            } finally {
                producer.close(Duration.ZERO);
            }
            return last;
        });
    }

    private long send(KafkaProducer<String, String> producer, int partition) {
        String value = promises.send();
        RecordMetadata stored =
                Waits.get(producer.send(new ProducerRecord<>(name, partition, timestampMs, null, value)));
        promises.acknowledged(new Position(partition, stored.offset()), value);
        return stored.offset();
    }

    /**
     * Reports acknowledged records that are gone. It reads up to a record that it has just written, so a stale leader
     * can delay the verdict, but not change it.
     */
    public void check() {
        Map<TopicPartition, Long> last = write(1);
        Map<Position, String> read = steps.read("read " + name, () -> readUpTo(last));
        promises.lost(read).ifPresent(evidence -> report("records-gone", evidence));
        promises.neverWritten(read).ifPresent(evidence -> report("record-foreign", evidence));
    }

    private void report(String check, String evidence) {
        testbed.timeline().finding(check, "topic=" + name + ": " + evidence);
    }

    private Map<Position, String> readUpTo(Map<TopicPartition, Long> last) {
        Map<Position, String> read = new HashMap<>();
        var consumer = new KafkaConsumer<>(
                client(Map.of("auto.offset.reset", "none", "default.api.timeout.ms", 10_000, "fetch.max.wait.ms", 100)),
                new StringDeserializer(),
                new StringDeserializer());
        try {
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            long movedMs = steps.nowMs();
            while (partitions.stream().anyMatch(one -> consumer.position(one) <= last.get(one))) {
                for (var record : consumer.poll(Duration.ofMillis(200))) {
                    read.put(new Position(record.partition(), record.offset()), record.value());
                    movedMs = steps.nowMs();
                }
                if (steps.nowMs() - movedMs > READ_STALL_MS) {
                    throw new IllegalStateException("the read stays at offsets=%s of %s"
                            .formatted(
                                    partitions.stream().map(consumer::position).toList(), last));
                }
            }
        } finally {
            consumer.close(CloseOptions.timeout(Duration.ZERO));
        }
        return read;
    }

    private Map<String, Object> client(Map<String, Object> own) {
        Map<String, Object> settings = new HashMap<>(own);
        settings.put("bootstrap.servers", testbed.bootstrap());
        settings.put("request.timeout.ms", 5_000);
        settings.put("socket.connection.setup.timeout.ms", 3_000);
        settings.put("metric.reporters", "");
        settings.put("enable.metrics.push", false);
        return settings;
    }
}
