package io.gregor.itest.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gregor.itest.Background;
import io.gregor.itest.GregorProcess;
import io.gregor.itest.SharedNode;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Coordinators refuse new groups and transactional ids beyond their bounds, and nothing else. */
class CoordinatorBoundsIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String GROUPS = "gregor.groups.max.bytes";
    private static final String IDS = "gregor.transactional.ids.max.bytes";

    private final GregorProcess node = SharedNode.borrow();
    private final GroupClients clients = new GroupClients(node);
    private final TopicPartition partition = new TopicPartition("bounded", 0);

    @BeforeEach
    void createTopic() throws Exception {
        clients.create(partition.topic(), 1);
        clients.produce(partition.topic(), 0, 1);
    }

    @AfterEach
    void giveBack() {
        node.close();
    }

    @Test
    void newNamesWaitForRoomWhileKnownOnesGoOnAlsoAfterAnUpdateAndARestart() throws Exception {
        commit("bounds-known");
        initTransactions("bounds-known");
        shell("config:set " + GROUPS + "=0 " + IDS + "=0");

        shell("felix:update io.gregor.groups");
        shell("felix:update io.gregor.transactions");
        commit("bounds-known");
        initTransactions("bounds-known");
        node.stop();
        node.restart();
        consume("consumer", "bounds-known");
        initTransactions("bounds-known");

        List<CompletableFuture<Void>> waiting = List.of(
                Background.run(() -> commit("bounds-new-simple")),
                Background.run(() -> consume("classic", "bounds-new-classic")),
                Background.run(() -> consume("consumer", "bounds-new-consumer")),
                Background.run(() -> initTransactions("bounds-new")));
        soon().untilAsserted(() -> assertThat(node.logText())
                .containsPattern(
                        "a new group is refused: name=bounds-new.* principal=User:ANONYMOUS address=127.0.0.1 clientId=.* "
                                + GROUPS + "=0; ")
                .containsPattern("a new transactional id is refused: name=bounds-new .* " + IDS + "=0; "));
        assertThat(waiting).noneMatch(CompletableFuture::isDone);
        assertThat(shell("group:list") + shell("transaction:list"))
                .contains("bounds-known")
                .doesNotContain("bounds-new");

        shell("config:unset " + GROUPS + " " + IDS);
        for (CompletableFuture<Void> client : waiting) {
            client.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
        }
    }

    /** On a node of its own: once room is scarce, a node deletes the empty groups of earlier tests, and the warning ends. */
    @Test
    void theStatusNamesWhoGrowsBeforeAnyRefusalAndStillEndsWithReady(@TempDir Path home) throws Exception {
        URI http = URI.create("http://127.0.0.1:" + GregorProcess.freePort());
        try (GregorProcess own = GregorProcess.start(home, "gregor.http.listeners=" + http)) {
            GroupClients ownClients = new GroupClients(own);
            ownClients.create(partition.topic(), 1);
            commit(ownClients, "bounds-growing");

            shell(own, "config:set " + GROUPS + "=" + stateBytes(http) * 3 / 2);

            String warning = "the room for groups is .*principal=User:ANONYMOUS address=127.0.0.1 .*offsets.retention";
            assertThat(shell(own, "node:status").strip())
                    .containsPattern(warning)
                    .endsWith("\nready");
            assertThat(shell(own, "node:show -o json")).containsPattern(warning);
            try (InputStream page = http.resolve("/metrics").toURL().openStream()) {
                assertThat(new String(page.readAllBytes(), StandardCharsets.UTF_8))
                        .contains("\nkafka_server_gregor_node_client_state_fill_ratio{state=\"groups\"} 0.");
            }
            commit(ownClients, "bounds-still-admitted");
        }
    }

    @Test
    void theExpiryTimesChangeLiveAlsoAfterAnUpdate() {
        initTransactions("bounds-idle");
        shell("felix:update io.gregor.transactions");
        soon().untilAsserted(() -> assertThat(shell("transaction:list")).contains("bounds-idle"));

        shell("config:set transactional.id.expiration.ms=1 offsets.retention.minutes=20000");

        soon().untilAsserted(() -> assertThat(shell("transaction:list")).doesNotContain("bounds-idle"));
    }

    /** They would stop outside any pause, and take the broker's forwarded requests with them. */
    @Test
    void theCoordinatorsDoNotStopWithTheBundleThatOwnsTheirBounds() {
        String services = "felix:inspect capability service io.gregor.groups io.gregor.transactions io.gregor.broker";
        List<String> before = serviceIds(shell(services));

        shell("felix:update io.gregor.node");

        assertThat(before).isNotEmpty();
        soon().untilAsserted(() -> shell("config:set " + GROUPS + "=100000000"));
        assertThat(serviceIds(shell(services))).isEqualTo(before);
    }

    private static List<String> serviceIds(String inspected) {
        return inspected.lines().filter(line -> line.contains("service.id")).toList();
    }

    @Test
    void deletedGroupsOfEachTypeGiveTheirRoomBack() throws Exception {
        commit("bounds-first");
        List<String> groups = List.of("bounds-simple", "bounds-classic", "bounds-consumer", "bounds-share");
        long before = stateBytes(SharedNode.HTTP);
        commit(groups.get(0));
        consume("classic", groups.get(1));
        consume("consumer", groups.get(2));
        try (KafkaShareConsumer<String, String> member = clients.sharer(groups.get(3))) {
            member.subscribe(List.of(partition.topic()));
            soon().until(() -> {
                clients.produce(partition.topic(), 1, 2);
                return !member.poll(Duration.ofMillis(500)).isEmpty();
            });
        }

        try (Admin admin = clients.admin()) {
            for (String group : groups) {
                soon().ignoreExceptions().until(() -> {
                    admin.deleteConsumerGroups(List.of(group)).all().get();
                    return true;
                });
            }
        }

        assertThat(stateBytes(SharedNode.HTTP)).isPositive().isLessThanOrEqualTo(before);
    }

    private void commit(String group) {
        commit(clients, group);
    }

    private void commit(GroupClients clients, String group) {
        try (KafkaConsumer<String, String> consumer = clients.consumer("classic", group)) {
            consumer.commitSync(Map.of(partition, new OffsetAndMetadata(0)));
        }
    }

    private void consume(String protocol, String group) {
        try (KafkaConsumer<String, String> consumer = clients.consumer(protocol, group)) {
            consumer.subscribe(List.of(partition.topic()));
            soon().until(() -> !consumer.poll(Duration.ofMillis(200)).isEmpty());
            consumer.commitSync();
        }
    }

    private void initTransactions(String id) {
        Map<String, Object> settings = Map.of("bootstrap.servers", node.bootstrap(), "transactional.id", id);
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
        }
    }

    private String shell(String command) {
        return shell(node, command);
    }

    private static String shell(GregorProcess node, String command) {
        GregorProcess.Finished result = node.shell(command);
        assertThat(result.status()).as(result.output()).isZero();
        return result.output();
    }

    private static long stateBytes(URI http) throws IOException {
        String name = "kafka_server_group_coordinator_metrics_state_bytes";
        try (InputStream page =
                http.resolve("/metrics?name%5B%5D=" + name).toURL().openStream()) {
            String text = new String(page.readAllBytes(), StandardCharsets.UTF_8).strip();
            return Long.parseLong(text.substring(text.lastIndexOf(' ') + 1));
        }
    }

    private static ConditionFactory soon() {
        return await().atMost(LIMIT).pollInSameThread();
    }
}
