package io.gregor.itest.plugins;

import static io.gregor.itest.cluster.Waits.soon;
import static io.gregor.itest.data.DataClients.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.itest.Background;
import io.gregor.itest.GregorProcess;
import io.gregor.itest.Quick;
import io.gregor.itest.SharedNode;
import io.gregor.itest.cluster.Waits;
import io.gregor.itest.data.DataClients;
import io.gregor.itest.plugins.filters.WordFilter;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Kafka's Java clients on topics that a waiting record filter guards. */
@Quick
class RecordFiltersIT {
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
    void producerLearnsWhichRecordIsBadAndGoesOn() throws Exception {
        create("checked");
        clients.create("unchecked", 1, Map.of());
        try (var producer = clients.producer(Map.of("linger.ms", 60_000))) {
            var neighbour = producer.send(new ProducerRecord<>("checked", "good"));
            var bad = producer.send(new ProducerRecord<>("checked", "bad"));
            var elsewhere = producer.send(new ProducerRecord<>("unchecked", "bad"));
            producer.flush();

            assertThatThrownBy(bad::get)
                    .cause()
                    .isInstanceOf(InvalidRecordException.class)
                    .hasMessage("a bad word");
            assertThatThrownBy(neighbour::get).hasMessageContaining("part of a batch");
            assertThat(elsewhere).succeedsWithin(LIMIT);
            producer.send(new ProducerRecord<>("checked", "next"));
        }
        assertThat(read("checked", Map.of())).containsExactly("next!");
    }

    @Test
    void consumerReachesTheEndBehindHiddenAndAbortedRecords() throws Exception {
        create("viewed", "a", "secret");
        try (var producer = clients.producer(Map.of("transactional.id", "viewed"))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("viewed", "aborted")).get();
            producer.abortTransaction();
        }
        write("viewed", "b", "secret");

        soon().untilAsserted(() -> assertThat(read("viewed", Map.of("isolation.level", "read_committed")))
                .containsExactly("a!", "b!"));
        assertThat(read("viewed", Map.of("client.id", WordFilter.INSIDER)))
                .containsExactly("a!", "secret!", "aborted!", "b!", "secret!");
    }

    @Test
    void shareGroupLosesNoRecordThatIsHiddenFromOneMember() throws Exception {
        create("worked", "a", "noise", "secret", "noise");
        try (Admin admin = clients.admin()) {
            var earliest =
                    new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET);
            admin.incrementalAlterConfigs(
                            Map.of(new ConfigResource(ConfigResource.Type.GROUP, "worked"), List.of(earliest)))
                    .all()
                    .get();
            try (var outsider = member("outsider")) {
                assertThatThrownBy(() -> outsider.poll(LIMIT)).isInstanceOf(TopicAuthorizationException.class);
            }

            List<String> deliveries = new ArrayList<>();
            try (var insider = member(WordFilter.INSIDER)) {
                Callable<Boolean> hasCaughtUp = () -> {
                    insider.poll(POLL)
                            .forEach(record -> deliveries.add(
                                    record.value() + record.deliveryCount().orElseThrow()));
                    return lag(admin) == 0;
                };
                soon().until(hasCaughtUp);
                write("worked", "noise");
                soon().until(hasCaughtUp);
            }

            assertThat(deliveries).containsExactly("a!1", "secret!1");
        }
    }

    @Test
    void clientsWaitWhileThePluginIsAway() throws Exception {
        create("guarded", "a", "secret");
        WordPlugin.remove(node.home());
        try (var producer = clients.producer(Map.of());
                var impatient = clients.producer(Map.of("retries", 0));
                var consumer = clients.consumer(Map.of())) {
            var waiting = producer.send(new ProducerRecord<>("guarded", "b"));
            consumer.assign(List.of(new TopicPartition("guarded", 0)));
            try {
                assertThatThrownBy(impatient.send(new ProducerRecord<>("guarded", "bad"))::get)
                        .hasCauseInstanceOf(RetriableException.class)
                        .hasMessageContaining("topic=guarded needs the record filter words");
                assertThat(consumer.poll(Duration.ofSeconds(1))).isEmpty();
            } finally {
                WordPlugin.deploy(node.home());
            }

            assertThat(waiting).succeedsWithin(LIMIT);
            List<String> values = new ArrayList<>();
            soon().untilAsserted(() -> {
                consumer.poll(POLL).forEach(record -> values.add(record.value()));
                assertThat(values).containsExactly("a!", "b!");
            });
        }
    }

    @Test
    void noWaitingWriteFailsWhileDispatchAndHandlersAreReplaced() throws Exception {
        create("updated");
        AtomicBoolean isOver = new AtomicBoolean();
        AtomicInteger written = new AtomicInteger();
        try (var producer = clients.producer(Map.of("retries", 0, "linger.ms", 0))) {
            CompletableFuture<Void> load = Background.run(() -> {
                while (!isOver.get()) {
                    Waits.get(producer.send(new ProducerRecord<>("updated", "a")));
                    written.incrementAndGet();
                }
            });

            for (String bundle : List.of("dispatch", "handlers-data")) {
                String row = node.shell("felix:lb -s io.gregor." + bundle)
                        .output()
                        .strip()
                        .lines()
                        .reduce((before, last) -> last)
                        .orElseThrow();
                assertThat(node.shell("felix:update " + row.split("\\|")[0].strip())
                                .status())
                        .isZero();
                int before = written.get();
                soon().until(() -> load.isDone() || written.get() > before + 5);
            }

            isOver.set(true);
            assertThat(load).succeedsWithin(LIMIT);
        }
        assertThat(read("updated", Map.of())).hasSize(written.get()).containsOnly("a!");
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

    private static void create(String topic, String... values) throws Exception {
        clients.create(topic, 1, Map.of(WordFilter.SUFFIX, "!"));
        write(topic, values);
    }

    /** Writes one batch. */
    private static void write(String topic, String... values) {
        try (var producer = clients.producer(Map.of("linger.ms", 60_000, "compression.type", "lz4"))) {
            Stream.of(values).forEach(value -> producer.send(new ProducerRecord<>(topic, value)));
        }
    }

    private static List<String> read(String topic, Map<String, Object> settings) {
        return clients.readAll(topic, settings).stream()
                .map(ConsumerRecord::value)
                .toList();
    }

    private static KafkaShareConsumer<String, String> member(String clientId) {
        KafkaShareConsumer<String, String> member = new KafkaShareConsumer<>(
                Map.of("bootstrap.servers", node.bootstrap(), "group.id", "worked", "client.id", clientId),
                new StringDeserializer(),
                new StringDeserializer());
        member.subscribe(List.of("worked"));
        return member;
    }

    private static long lag(Admin admin) throws Exception {
        var offset = admin.listShareGroupOffsets(Map.of("worked", new ListShareGroupOffsetsSpec()))
                .partitionsToOffsetInfo("worked")
                .get()
                .get(new TopicPartition("worked", 0));
        return offset == null ? -1 : offset.lag().orElse(-1L);
    }
}
