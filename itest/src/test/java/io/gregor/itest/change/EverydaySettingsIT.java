package io.gregor.itest.change;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.gregor.itest.GregorProcess.Finished;
import io.gregor.itest.Thorough;
import io.gregor.itest.cluster.Cluster;
import io.gregor.itest.cluster.GregorNode;
import io.gregor.itest.cluster.Waits;
import io.gregor.itest.replication.SteadyTraffic;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidSessionTimeoutException;
import org.apache.kafka.common.errors.TopicDeletionDisabledException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FindCoordinatorRequest;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The keys that Kafka reads only at its start change on three running brokers and their separate controller. */
class EverydaySettingsIT {

    private static Cluster cluster;

    /** Neither the lag time nor the session of the file ends during a test, so only a new lag time can shrink an ISR. */
    @BeforeAll
    static void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) {
        cluster = new Cluster(
                directory,
                spec -> new GregorNode(spec.with(List.of(
                        "auto.create.topics.enable=false",
                        "replica.lag.time.max.ms=600000",
                        "broker.session.timeout.ms=600000"))));
        cluster.start();
    }

    @AfterAll
    static void stop() {
        Optional.ofNullable(cluster).ifPresent(Cluster::close);
    }

    private static String run(String command) {
        Finished result = cluster.shell(1, command);
        assertThat(result.status()).as("%s: %s", command, result.output()).isZero();
        return result.output();
    }

    /** Stores defaults of the cluster, and returns the command that takes them back. */
    private static String set(String values) {
        return "change:undo "
                + Pattern.compile("change (\\d+) applied")
                        .matcher(run("config:set " + values + " --cluster"))
                        .results()
                        .findFirst()
                        .orElseThrow()
                        .group(1);
    }

    @Test
    @Thorough
    void theDefaultsOfTopicsAndTheLimitsOfClientsHoldAfterARestartUntilTheirUndo() {
        try (SteadyTraffic traffic = traffic("steady", 1, 2, 3)) {
            assertBehaviour(false);
            String undo = set("auto.create.topics.enable=true num.partitions=4 default.replication.factor=2"
                    + " delete.topic.enable=false transaction.max.timeout.ms=5000 group.min.session.timeout.ms=20000");
            assertBehaviour(true);

            restart(2);
            assertBehaviour(true);

            run(undo);
            assertBehaviour(false);
            traffic.assertIntact();
        }
    }

    /** Starts a writer and a reader on a new topic with these replicas. */
    private static SteadyTraffic traffic(String topic, Integer... replicas) {
        Waits.get(cluster.admin()
                .createTopics(List.of(new NewTopic(topic, Map.of(0, List.of(replicas)))))
                .all());
        TopicPartition partition = new TopicPartition(topic, 0);
        cluster.topics().awaitIsr(partition, replicas);
        return new SteadyTraffic(cluster, List.of(partition));
    }

    private static void restart(int broker) {
        cluster.stop(broker);
        cluster.stop(Cluster.CONTROLLER);
        cluster.restart(Cluster.CONTROLLER, broker);
    }

    private static void assertBehaviour(boolean isChanged) {
        Waits.soon().untilAsserted(() -> {
            String topic = "t-" + UUID.randomUUID();
            var created =
                    cluster.admin().createTopics(List.of(new NewTopic(topic, Optional.empty(), Optional.empty())));
            assertThat(Waits.get(created.numPartitions(topic))).isEqualTo(isChanged ? 4 : 1);
            assertThat(Waits.get(created.replicationFactor(topic))).isEqualTo(isChanged ? 2 : 3);
            Throwable deletion = catchThrowable(
                    () -> cluster.admin().deleteTopics(List.of(topic)).all().get());
            assertThat(Optional.ofNullable(deletion)
                            .map(fault -> fault.getCause().getClass())
                            .orElse(null))
                    .isEqualTo(isChanged ? TopicDeletionDisabledException.class : null);
        });
        String unknown = "u-" + UUID.randomUUID();
        Waits.soon()
                .untilAsserted(() -> assertThat(
                                cluster.call(2, new MetadataRequest.Builder(List.of(unknown), true).build())
                                        .errorCounts()
                                        .containsKey(Errors.UNKNOWN_TOPIC_OR_PARTITION))
                        .isEqualTo(!isChanged));
        Waits.soon().untilAsserted(() -> assertThat(beginsTransactions()).isEqualTo(!isChanged));
        Waits.soon().untilAsserted(() -> assertThat(joinsWithAShortSession()).isEqualTo(!isChanged));
    }

    private static boolean beginsTransactions() {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers", cluster.bootstrap(), "transactional.id", "slow", "transaction.timeout.ms", 60_000);
        try (var producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            Throwable refusal = catchThrowable(producer::initTransactions);
            if (refusal != null) {
                assertThat(refusal).hasMessageContaining("transaction.max.timeout.ms");
            }
            return refusal == null;
        }
    }

    private static boolean joinsWithAShortSession() {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                cluster.bootstrap(),
                "group.id",
                "g-" + UUID.randomUUID(),
                "session.timeout.ms",
                10_000);
        try (var consumer = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.subscribe(List.of("__consumer_offsets"));
            Waits.soon().until(() -> {
                consumer.poll(Duration.ofMillis(50));
                return consumer.groupMetadata().generationId() > 0;
            });
            return true;
        } catch (InvalidSessionTimeoutException refused) {
            return false;
        }
    }

    @Test
    void anInternalTopicIsCreatedWithTheValuesOfThatMoment() {
        String topic = Topic.SHARE_GROUP_STATE_TOPIC_NAME;
        String keys = "share.coordinator.state.topic.";
        String undo = set(keys + "replication.factor=2 " + keys + "min.isr=1 " + keys + "segment.bytes=2097152");
        var lookup = new FindCoordinatorRequestData()
                .setKeyType(FindCoordinatorRequest.CoordinatorType.SHARE.id())
                .setCoordinatorKeys(List.of("group:" + Uuid.randomUuid() + ":0"));

        Waits.soon()
                .untilAsserted(() -> assertThat(cluster.call(1, new FindCoordinatorRequest.Builder(lookup).build())
                                .errorCounts())
                        .containsOnlyKeys(Errors.NONE));

        assertThat(cluster.topics().statesAt(1, topic).values())
                .isNotEmpty()
                .allSatisfy(state -> assertThat(state.replicas()).hasSize(2));
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        Config settings = Waits.get(
                cluster.admin().describeConfigs(List.of(resource)).values().get(resource));
        assertThat(settings.get("min.insync.replicas").value()).isEqualTo("1");
        assertThat(settings.get("segment.bytes").value()).isEqualTo("2097152");
        assertThat(run("config:set " + keys + "replication.factor=3 --cluster --dry-run"))
                .contains("which exists already; use topic:replicas " + topic);
        run(undo);
    }

    @Test
    @Thorough
    void aShorterLagTimeTakesAFrozenFollowerOutOfTheIsrAlsoAfterARestart() {
        TopicPartition partition = new TopicPartition("lagging", 0);
        try (SteadyTraffic traffic = traffic(partition.topic(), 2, 3)) {
            String undo = set("replica.lag.time.max.ms=2000");
            assertLeavesIsrWhileFrozen(partition, 3, 2);

            // The other replica leads after the restart.
            restart(2);
            cluster.topics().awaitIsr(partition, 2, 3);
            Waits.soon().untilAsserted(() -> {
                var _ = cluster.admin().electLeaders(ElectionType.PREFERRED, Set.of(partition));
                assertThat(cluster.topics()
                                .statesAt(1, partition.topic())
                                .get(partition)
                                .leader())
                        .isEqualTo(2);
            });
            assertLeavesIsrWhileFrozen(partition, 3, 2);

            run(undo);
            assertThat(cluster.shell(2, "config:show replica.lag.time.max.ms -o json")
                            .output())
                    .contains("\"value\":\"600000\"");
            traffic.assertIntact();
        }
    }

    private static void assertLeavesIsrWhileFrozen(TopicPartition partition, int follower, int leader) {
        cluster.pause(follower);
        try {
            Waits.soon()
                    .untilAsserted(() -> assertThat(cluster.topics()
                                    .statesAt(leader, partition.topic())
                                    .get(partition)
                                    .isr())
                            .containsExactly(leader));
        } finally {
            cluster.resume(follower);
        }
        cluster.topics().awaitIsr(partition, leader, follower);
    }

    @Test
    void valuesThatCannotWorkTogetherAreRefused() {
        Map.of(
                        "replica.lag.time.max.ms=1 replica.fetch.wait.max.ms=0 --cluster",
                        "must be >= 1",
                        "group.min.session.timeout.ms=2000000 --cluster",
                        "must be <= group.max.session.timeout.ms",
                        "default.replication.factor=65537 --cluster",
                        "must be <= 32767",
                        "num.partitions=20000 --cluster",
                        "must be <= 10000",
                        "offsets.topic.segment.bytes=1000 --cluster",
                        "must be >= 1048576",
                        "delete.topic.enable=false",
                        "only a controller reads it",
                        "broker.session.timeout.ms=1000 --cluster",
                        "restart the node")
                .forEach((values, reason) -> assertThat(
                                cluster.shell(1, "config:set " + values).output())
                        .contains(reason));
    }

    @Test
    void aFactorAboveTheBrokersWarnsAndAShorterRetentionOfOffsetsAsks() {
        assertThat(run("config:set default.replication.factor=4 --cluster --dry-run"))
                .contains("needs more brokers than the cluster has (brokers=3)");
        assertThat(run("config:set offsets.retention.minutes=60 --cluster --dry-run"))
                .contains("falls from 10080 to 60", "[needs confirmation]");
    }

    @Test
    void aUserIsAddedAndRemovedWithoutAPasswordInTheJournalOrTheLog() {
        String password = run("user:add alice").strip().replaceFirst("(?s).* ", "");

        assertThat(Waits.get(cluster.admin()
                                .describeUserScramCredentials(List.of("alice"))
                                .all())
                        .get("alice")
                        .credentialInfos())
                .hasSize(2);
        assertThat(run("user:list")).containsPattern("alice +SCRAM-SHA-256,SCRAM-SHA-512");
        assertThat(run("user:add alice --dry-run")).contains("until they have the new password");
        assertThat(password).hasSize(48);
        assertThat(run("change:list") + cluster.logText(1))
                .contains("created SCRAM user alice")
                .doesNotContain(password);

        run("user:remove alice");
        assertThat(run("user:list")).doesNotContain("alice");
        assertThat(List.of("'*'", "jörg"))
                .allSatisfy(
                        name -> assertThat(cluster.shell(1, "user:add " + name).output())
                                .contains("must be a name"));
    }
}
