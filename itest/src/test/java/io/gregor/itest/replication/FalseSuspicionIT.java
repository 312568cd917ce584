package io.gregor.itest.replication;

import static io.gregor.itest.cluster.Waits.get;
import static io.gregor.itest.cluster.Waits.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.GregorProcess;
import io.gregor.itest.LongRun;
import io.gregor.itest.cluster.Cluster;
import io.gregor.itest.cluster.GregorNode;
import io.gregor.itest.cluster.NodeSpec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A network that resets all connections of broker 1 makes it look dead. It has the only replica of a topic and of the internal
 * topics. Sessions last an hour here, so each fencing is an early one.
 */
@LongRun(property = LongRun.VARIANTS)
class FalseSuspicionIT {
    private static final String GROUP = "readers";

    private final List<Forwarder> toBroker = new ArrayList<>();
    private final List<Forwarder> toController = new ArrayList<>();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private Cluster cluster;

    @AfterEach
    void stop() {
        toBroker.forEach(Forwarder::close);
        toController.forEach(Forwarder::close);
        Utils.closeQuietly(cluster, "cluster");
    }

    @ParameterizedTest(name = "eligible.leader.replicas.version={0}")
    @ValueSource(ints = {0, 1})
    void partitionsWithOneReplicaComeBackWhole(int eligibleLeaderReplicas) {
        start(eligibleLeaderReplicas);
        TopicPartition single = cluster.topics().create("single", List.of(1));
        TopicPartition replicated = cluster.topics().create("replicated", List.of(1, 2, 3));
        try (KafkaProducer<String, String> producer = cluster.clients().producer("transactional.id=writer")) {
            producer.initTransactions();
            write(producer, single, 1);
            producer.commitTransaction();
            List<TopicPartition> lonely = moveInternalTopicsToTheFirstBroker();
            lonely.add(single);
            write(producer, single, 2);
            producer.flush();

            cut();
            soon().untilAsserted(() ->
                    assertThat(cluster.logText(Cluster.CONTROLLER)).contains("broker=1 is fenced early"));
            soon().until(() ->
                    cluster.topics().statesAt(2, "single").get(single).leader() < 0);
            assertThat(cluster.topics()
                            .statesAt(2, "replicated")
                            .get(replicated)
                            .leader())
                    .isEqualTo(2);
            mend();

            lonely.forEach(partition -> cluster.topics().awaitState(partition, state -> state.leader() == 1));
            producer.commitTransaction();
        }

        assertThat(cluster.clients().read(single, "isolation.level=read_committed"))
                .containsExactly("1", "2");
        assertThat(get(cluster.admin().listConsumerGroupOffsets(GROUP).partitionsToOffsetAndMetadata())
                        .get(single)
                        .offset())
                .isEqualTo(2);
        cluster.topics().awaitFullIsr(replicated);
    }

    private void start(int eligibleLeaderReplicas) {
        cluster = new Cluster(
                directory,
                spec -> new GregorNode(behindForwarders(spec)
                        .with(List.of("broker.session.timeout.ms=3600000", "transaction.state.log.min.isr=1"))
                        .formattedWith("--feature", "eligible.leader.replicas.version=" + eligibleLeaderReplicas)));
        cluster.start();
    }

    /** The controller advertises its forwarder, because Raft moves to the advertised address after its first response. */
    private NodeSpec behindForwarders(NodeSpec spec) {
        String listeners = spec.setting("listeners").orElseThrow();
        String voters = spec.setting("controller.quorum.voters").orElseThrow();
        return switch (spec.id()) {
            case Cluster.CONTROLLER -> spec.with(List.of("advertised.listeners=" + forwarded(listeners, toController)));
            case 1 ->
                spec.with(List.of(
                        "advertised.listeners=" + forwarded(listeners, toBroker),
                        "controller.quorum.voters=" + forwarded(voters, toController)));
            default -> spec;
        };
    }

    private String forwarded(String addresses, List<Forwarder> forwarders) {
        return Pattern.compile("(?<=127\\.0\\.0\\.1:)\\d+").matcher(addresses).replaceAll(port -> {
            int front = GregorProcess.freePort();
            forwarders.add(new Forwarder(front, Integer.parseInt(port.group())));
            return Integer.toString(front);
        });
    }

    private void cut() {
        toBroker.forEach(Forwarder::close);
        toController.forEach(forwarder -> forwarder.cutOff(Set.of("1", "raft-client-1")::contains));
    }

    private void mend() {
        toBroker.replaceAll(Forwarder::reopened);
        toController.forEach(forwarder -> forwarder.cutOff(clientId -> false));
    }

    private List<TopicPartition> moveInternalTopicsToTheFirstBroker() {
        List<TopicPartition> partitions = new ArrayList<>(cluster.topics()
                .statesAt(1, Topic.GROUP_METADATA_TOPIC_NAME, Topic.TRANSACTION_STATE_TOPIC_NAME)
                .keySet());
        partitions.forEach(partition -> cluster.topics().reassign(partition, List.of(1)));
        partitions.forEach(partition -> cluster.topics().awaitReplicas(partition, List.of(1)));
        return partitions;
    }

    @SuppressWarnings("removal") // the metadata of a group without members
    private static void write(KafkaProducer<String, String> producer, TopicPartition partition, int number) {
        producer.beginTransaction();
        get(producer.send(new ProducerRecord<>(partition.topic(), Integer.toString(number))));
        producer.sendOffsetsToTransaction(
                Map.of(partition, new OffsetAndMetadata(number)), new ConsumerGroupMetadata(GROUP));
    }
}
