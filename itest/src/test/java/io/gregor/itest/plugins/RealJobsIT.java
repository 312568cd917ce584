package io.gregor.itest.plugins;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.GregorProcess;
import io.gregor.itest.SharedNode;
import io.gregor.itest.cluster.Waits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;

/** The manual's examples of deduplication, an alias and delayed delivery, as source files on a node. */
class RealJobsIT {
    private final GregorProcess node = SharedNode.borrow();

    private void deploy(String example, String topic) throws IOException {
        assertThat(node.shell("topic:create " + topic).status()).isZero();
        Files.copy(
                Path.of("../docs/extend/examples", example + ".java"),
                node.home().resolve("deploy/" + example + ".java"));
        Waits.soon()
                .untilAsserted(
                        () -> assertThat(node.shell("plugin:list").output()).containsPattern(example + ".* live"));
    }

    private Map<String, Object> settings(String key, String value) {
        return Map.of("bootstrap.servers", "127.0.0.1:" + node.port(), key, value);
    }

    private void write(String acks, String topic, String header, String... values) {
        try (var producer =
                new KafkaProducer<>(settings("acks", acks), new StringSerializer(), new StringSerializer())) {
            for (String value : values) {
                ProducerRecord<String, String> record = new ProducerRecord<>(topic, value);
                record.headers().add(header, value.getBytes(UTF_8));
                Waits.get(producer.send(record));
            }
        }
    }

    private KafkaConsumer<String, String> reader(String topic) {
        var consumer = new KafkaConsumer<>(
                settings("auto.offset.reset", "earliest"), new StringDeserializer(), new StringDeserializer());
        consumer.assign(List.of(new TopicPartition(topic, 0)));
        return consumer;
    }

    private static List<String> readUpTo(KafkaConsumer<String, String> consumer, String last) {
        List<String> values = new ArrayList<>();
        Waits.soon().pollInSameThread().until(() -> {
            consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
            return values.contains(last);
        });
        return values;
    }

    @Test
    void aDuplicateIsDroppedUntilItsTopicIsDeleted() throws IOException {
        deploy("Deduplication", "events");
        write("all", "events", "id", "a", "a", "b");
        write("1", "events", "id", "b", "c", "c", "d");
        try (var consumer = reader("events")) {
            assertThat(readUpTo(consumer, "d")).containsExactly("a", "b", "c", "d");
        }

        assertThat(node.shell("topic:delete events --force").status()).isZero();
        assertThat(node.shell("topic:create events").status()).isZero();
        write("all", "events", "id", "a", "e");
        try (var consumer = reader("events")) {
            assertThat(readUpTo(consumer, "e")).containsExactly("a", "e");
        }
    }

    @Test
    void anAliasWritesAndReadsItsTopic() throws IOException {
        deploy("TopicAlias", "orders");
        write("all", "purchases", "id", "by alias");
        write("all", "orders", "id", "by name");

        for (String name : List.of("purchases", "orders")) {
            try (var consumer = reader(name)) {
                assertThat(readUpTo(consumer, "by name")).containsExactly("by alias", "by name");
            }
        }
        assertThat(node.shell("topic:list").output()).doesNotContain("purchases");
    }

    @Test
    void aRecordArrivesAtItsTimeAndTheConsumerWaitsQuietly() throws IOException {
        deploy("DelayedDelivery", "delayed-jobs");
        long beganMs = System.currentTimeMillis();
        long dueMs = beganMs + 4_000;
        write("all", "delayed-jobs", "not-before", "now", String.valueOf(dueMs), "behind");

        try (var consumer = reader("delayed-jobs")) {
            assertThat(readUpTo(consumer, "behind")).containsExactly("now", String.valueOf(dueMs), "behind");
            assertThat(System.currentTimeMillis()).isGreaterThanOrEqualTo(dueMs);
            assertThat(consumer.metrics().entrySet())
                    .filteredOn(metric -> metric.getKey().name().equals("fetch-total"))
                    .as("one fetch for each fetch.max.wait.ms of 500, and a few around the wait")
                    .singleElement()
                    .matches(metric -> (double) metric.getValue().metricValue() <= 13);
        }
    }
}
