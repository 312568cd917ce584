package io.gregor.itest.groups;

import static io.gregor.itest.cluster.Waits.get;
import static io.gregor.itest.cluster.Waits.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.Background;
import io.gregor.itest.Coordinators;
import io.gregor.itest.SharedCluster;
import io.gregor.itest.cluster.Cluster;
import io.gregor.itest.cluster.ClusterTopics;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Consumer groups and share groups while their coordinators and leaders move. */
public class GroupFailoverCases {
    private static final String OFFSETS = Topic.GROUP_METADATA_TOPIC_NAME;

    private final Cluster cluster = SharedCluster.borrow();
    private final ClusterTopics topics = cluster.topics();
    private final Coordinators coordinators = new Coordinators(cluster);

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void memberAndOffsetsSurviveMovesOfTheCoordinator(String protocol) {
        String group = "moving-" + protocol;
        TopicPartition data = topics.create(group, Cluster.BROKERS);
        TopicPartition state = coordinators.ofGroup(group);
        try (var member = cluster.clients()
                .consumer("group.id=" + group, "group.protocol=" + protocol, "enable.auto.commit=false")) {
            member.subscribe(List.of(data.topic()));
            soon().until(() -> member.poll(Duration.ofMillis(100)).isEmpty()
                    && !member.assignment().isEmpty());
            // Ends an OffsetFetch that the last poll left pending: committed() would return its old response.
            assertThat(member.position(data)).isZero();

            for (long offset = 1; offset <= 3; offset++) {
                member.commitSync(Map.of(data, new OffsetAndMetadata(offset)));
                coordinators.moveOn(state);

                assertThat(member.committed(Set.of(data)).get(data).offset()).isEqualTo(offset);
            }
        }
    }

    @Test
    void offsetCommitWaitsForASlowFollower() {
        TopicPartition state = coordinators.ofGroup("patient");
        topics.moveLeader(state, 1);
        // The commit must also wait if the machine is so slow that the follower is fenced meanwhile.
        topics.set(OFFSETS, "min.insync.replicas=3");
        try (var consumer = cluster.clients().consumer("group.id=patient", "enable.auto.commit=false")) {
            TopicPartition data = topics.create("patient", Cluster.BROKERS);
            consumer.commitSync(Map.of(data, new OffsetAndMetadata(1)));
            long end = cluster.logs().end(1, state);
            cluster.pause(3);

            CompletableFuture<Void> commit =
                    Background.run(() -> consumer.commitSync(Map.of(data, new OffsetAndMetadata(2))));

            soon().until(() -> cluster.logs().end(2, state) > end);
            soon().during(Duration.ofMillis(500)).until(() -> !commit.isDone());
            cluster.resume(3);
            get(commit);
            assertThat(cluster.logs().end(3, state)).isGreaterThan(end);
            assertThat(consumer.committed(Set.of(data)).get(data).offset()).isEqualTo(2);
        } finally {
            cluster.resume(3);
            topics.set(OFFSETS, "min.insync.replicas=1");
        }
    }

    @Test
    void shareGroupGetsEveryRecordAndNoAcknowledgedOneAgainWhileLeadersMove() {
        String group = "moving-share";
        AlterConfigOp earliest =
                new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET);
        get(cluster.admin()
                .incrementalAlterConfigs(
                        Map.of(new ConfigResource(ConfigResource.Type.GROUP, group), List.of(earliest)))
                .all());
        TopicPartition data = topics.create(group, Cluster.BROKERS);
        TopicPartition state = coordinators.ofSharePartition(group, data);
        List<TopicPartition> moves = List.of(data, state, data, coordinators.ofGroup(group), data);
        Set<Long> received = new HashSet<>();
        Set<Long> acknowledged = new HashSet<>();
        try (var producer = cluster.clients().producer();
                var member = new KafkaShareConsumer<>(
                        cluster.clients().settings("group.id=" + group, "fetch.max.wait.ms=100"),
                        new StringDeserializer(),
                        new StringDeserializer())) {
            member.subscribe(List.of(data.topic()));

            coordinators.moveOnDuring(moves, () -> {
                long offset = get(producer.send(new ProducerRecord<>(data.topic(), "job")))
                        .offset();
                soon().pollInterval(Duration.ofMillis(1)).until(() -> {
                    received.addAll(pollAndAcknowledge(member, acknowledged));
                    return received.contains(offset);
                });
            });
        }

        assertThat(received).hasSize((int) topics.offset(data, OffsetSpec.latest()));
        assertThat(acknowledged).isNotEmpty();
    }

    /** An acknowledgement may fail when the leader moves. Only then may its records come again. */
    private static List<Long> pollAndAcknowledge(KafkaShareConsumer<String, String> member, Set<Long> acknowledged) {
        List<Long> offsets = new ArrayList<>();
        member.poll(Duration.ofMillis(100)).forEach(record -> offsets.add(record.offset()));
        assertThat(offsets).noneMatch(acknowledged::contains);
        if (member.commitSync().containsValue(Optional.empty())) {
            acknowledged.addAll(offsets);
        }
        return offsets;
    }
}
