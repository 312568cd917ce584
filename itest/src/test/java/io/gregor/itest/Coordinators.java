package io.gregor.itest;

import static io.gregor.itest.cluster.Waits.get;
import static io.gregor.itest.cluster.Waits.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.cluster.Cluster;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FindCoordinatorRequest;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;
import org.apache.kafka.common.utils.Utils;

/** Finds and moves the coordinators of a {@link Cluster}. Owned by the test thread. */
public record Coordinators(Cluster cluster) {
    /** The partition of {@code __consumer_offsets} that has a group. Creates the topic. */
    public TopicPartition ofGroup(String groupId) {
        return partition(CoordinatorType.GROUP, Topic.GROUP_METADATA_TOPIC_NAME, groupId);
    }

    /** The partition of {@code __transaction_state} that has a transactional id. Creates the topic. */
    public TopicPartition ofTransaction(String transactionalId) {
        return partition(CoordinatorType.TRANSACTION, Topic.TRANSACTION_STATE_TOPIC_NAME, transactionalId);
    }

    /** The partition of {@code __share_group_state} that has a share partition. Creates the topic. */
    public TopicPartition ofSharePartition(String groupId, TopicPartition partition) {
        Uuid topicId = get(cluster.admin()
                        .describeTopics(List.of(partition.topic()))
                        .allTopicNames())
                .get(partition.topic())
                .topicId();
        String key = groupId + ":" + topicId + ":" + partition.partition();
        return partition(CoordinatorType.SHARE, Topic.SHARE_GROUP_STATE_TOPIC_NAME, key);
    }

    /** Elects the next broker as the leader of a partition with three replicas. */
    public void moveOn(TopicPartition partition) {
        cluster.topics().moveLeader(partition, cluster.topics().state(partition).leader() % 3 + 1);
    }

    /** Repeats the work on another thread. It completes at least three times before and after each move. */
    public void moveOnDuring(List<TopicPartition> partitions, Runnable work) {
        AtomicBoolean isMoving = new AtomicBoolean(true);
        AtomicInteger rounds = new AtomicInteger();
        CompletableFuture<Void> load = Background.run(() -> {
            while (isMoving.get()) {
                work.run();
                rounds.incrementAndGet();
            }
        });
        try {
            soon().until(() -> rounds.get() >= 3 || load.isDone());
            for (TopicPartition partition : partitions) {
                moveOn(partition);
                rounds.set(0);
                soon().until(() -> rounds.get() >= 3 || load.isDone());
            }
        } finally {
            isMoving.set(false);
            get(load);
        }
    }

    private TopicPartition partition(CoordinatorType type, String topic, String key) {
        var find = new FindCoordinatorRequest.Builder(
                new FindCoordinatorRequestData().setKeyType(type.id()).setCoordinatorKeys(List.of(key)));
        soon().untilAsserted(() ->
                assertThat(cluster.call(1, find.build()).errorCounts()).containsOnlyKeys(Errors.NONE));
        int partitions = cluster.topics().statesAt(1, topic).size();
        TopicPartition partition = new TopicPartition(topic, Utils.abs(key.hashCode()) % partitions);
        cluster.topics().awaitIsr(partition, 1, 2, 3);
        return partition;
    }
}
