package io.gregor.itest.plugins;

import static io.gregor.itest.cluster.Waits.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.GregorProcess;
import io.gregor.itest.SharedNode;
import io.gregor.itest.data.DataClients;
import io.gregor.itest.plugins.filters.WordFilter;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Kafka's Java consumers on topics that got their filter after the records were stored. */
class FilteredReadsIT {
    private static final Duration POLL = Duration.ofMillis(100);

    private static GregorProcess node;
    private static DataClients clients;

    @BeforeAll
    static void start() throws IOException {
        node = SharedNode.borrow();
        clients = new DataClients(node);
        WordPlugin.deploy(node.home());
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void largeBatchReachesConsumersAndShareGroupsInParts() throws Exception {
        int count = 400;
        List<Header> headers = Collections.nCopies(1_000, new RecordHeader("", new byte[0]));
        clients.create("bulk-read", 1, Map.of());
        try (var producer =
                clients.producer(Map.of("linger.ms", 60_000, "batch.size", 1_000_000, "compression.type", "lz4"))) {
            for (int i = 0; i < count; i++) {
                producer.send(new ProducerRecord<>("bulk-read", 0, "key", "v" + i, headers));
            }
        }
        set(ConfigResource.Type.TOPIC, "bulk-read", WordFilter.SUFFIX, "!");
        set(ConfigResource.Type.GROUP, "bulk-read", "share.auto.offset.reset", "earliest");
        List<String> expected =
                LongStream.range(0, count).mapToObj(i -> "v" + i + "!").toList();

        assertThat(clients.readAll("bulk-read", Map.of()))
                .extracting(ConsumerRecord::value)
                .isEqualTo(expected);

        List<ConsumerRecord<String, String>> shared = new ArrayList<>();
        try (var member = new KafkaShareConsumer<>(
                Map.of("bootstrap.servers", node.bootstrap(), "group.id", "bulk-read"),
                new StringDeserializer(),
                new StringDeserializer())) {
            member.subscribe(List.of("bulk-read"));
            soon().until(() -> {
                member.poll(POLL).forEach(shared::add);
                return shared.size() >= count;
            });
        }
        assertThat(shared).extracting(ConsumerRecord::value).isEqualTo(expected);
        assertThat(shared).allMatch(record -> record.deliveryCount().orElseThrow() == 1);
    }

    @Test
    void topicWhoseFilterThrowsLeavesTheOtherTopicItsTurn() throws Exception {
        clients.create("poisoned-read", 1, Map.of());
        clients.create("sound-read", 1, Map.of());
        try (var producer = clients.producer(Map.of())) {
            producer.send(new ProducerRecord<>("poisoned-read", null));
            for (int i = 0; i < 5; i++) {
                producer.send(new ProducerRecord<>("sound-read", "a")).get();
            }
        }
        set(ConfigResource.Type.TOPIC, "poisoned-read", WordFilter.SUFFIX, "!");

        List<String> values = new ArrayList<>();
        try (var consumer = clients.consumer(Map.of("fetch.max.bytes", 1))) {
            consumer.assign(List.of(new TopicPartition("poisoned-read", 0), new TopicPartition("sound-read", 0)));
            soon().untilAsserted(() -> {
                consumer.poll(POLL).forEach(record -> values.add(record.value()));
                assertThat(values).hasSize(5).containsOnly("a");
            });
        }
    }

    private static void set(ConfigResource.Type type, String name, String key, String value) throws Exception {
        ConfigResource resource = new ConfigResource(type, name);
        try (Admin admin = clients.admin()) {
            var change = new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
            admin.incrementalAlterConfigs(Map.of(resource, List.of(change)))
                    .all()
                    .get();
            soon().untilAsserted(() -> assertThat(admin.describeConfigs(List.of(resource))
                            .all()
                            .get()
                            .get(resource)
                            .entries())
                    .anyMatch(entry -> entry.name().equals(key) && value.equals(entry.value())));
        }
    }
}
