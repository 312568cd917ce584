package io.gregor.itest.replication;

import static io.gregor.itest.cluster.Waits.get;
import static io.gregor.itest.cluster.Waits.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.Background;
import io.gregor.itest.SharedCluster;
import io.gregor.itest.cluster.Cluster;
import io.gregor.itest.cluster.ClusterClients;
import io.gregor.itest.cluster.ClusterTopics;
import io.gregor.itest.cluster.ReplicaLogs;
import io.gregor.itest.cluster.Waits;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionReplica;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Replicas move to other brokers and directories, with and without a throttle. */
public class ReassignmentCases {
    private static final Logger LOGGER = LoggerFactory.getLogger(ReassignmentCases.class);
    private static final String LEADER_THROTTLED = "leader.replication.throttled.replicas=*";
    private static final String FOLLOWER_THROTTLED = "follower.replication.throttled.replicas=*";
    private static final String DIRECTORY_RATE = "replica.alter.log.dirs.io.max.bytes.per.second=";
    private static final int RECORDS = 1_500;
    private static final int MANY_RECORDS = 4_000;

    private final Cluster cluster = SharedCluster.borrow();
    private final ClusterTopics topics = cluster.topics();
    private final ClusterClients clients = cluster.clients();
    private final ReplicaLogs logs = cluster.logs();

    @Test
    void theLeadersAndTheFollowersThrottleEachHoldTheirRate() {
        TopicPartition atLeader = filled("leader-throttle", List.of(1), LEADER_THROTTLED);
        TopicPartition atFollower = filled("follower-throttle", List.of(2), FOLLOWER_THROTTLED);
        clients.write(atLeader, Values.range(RECORDS, MANY_RECORDS));
        clients.write(atFollower, Values.range(RECORDS, MANY_RECORDS));
        throttle(MANY_RECORDS * Values.BYTES / 8);

        List<CompletableFuture<Duration>> moves =
                List.of(timedMove(atLeader, List.of(1, 2)), timedMove(atFollower, List.of(2, 3)));

        // Eight seconds, less the three seconds of the quota's window that may pass at once.
        List<Duration> times = moves.stream().map(Waits::get).toList();
        LOGGER.info("Throttled reassignments took {}", times);
        assertThat(times).allSatisfy(time -> assertThat(time).isBetween(Duration.ofSeconds(5), Duration.ofSeconds(30)));
        logs.assertSame(atLeader);
        logs.assertSame(atFollower);
    }

    private CompletableFuture<Duration> timedMove(TopicPartition partition, List<Integer> replicas) {
        long startNs = System.nanoTime();
        topics.reassign(partition, replicas);
        return Background.run(() -> topics.awaitReplicas(partition, replicas))
                .thenApply(done -> Duration.ofNanos(System.nanoTime() - startNs));
    }

    // KAFKA-4313, KAFKA-6937
    @Test
    void inSyncReplicasStayInSyncUnderAThrottleBelowTheTraffic() {
        TopicPartition partition = topics.create(
                "in-sync", List.of(1, 2, 3), LEADER_THROTTLED, FOLLOWER_THROTTLED, "min.insync.replicas=3");
        clients.write(partition, Values.range(0, 1));
        throttle(1);

        // Without retries, a write fails as soon as one replica leaves the ISR. Throttled, they would take 90 seconds.
        clients.write(partition, Values.range(1, MANY_RECORDS), "retries=0", "delivery.timeout.ms=45000");

        assertThat(Cluster.BROKERS)
                .allSatisfy(broker -> assertThat(logs.end(broker, partition)).isEqualTo(MANY_RECORDS));
    }

    // KAFKA-13972
    @Test
    void aCancelledReassignmentDeletesTheNewReplica() {
        TopicPartition partition = filled("cancelled", List.of(1, 2), LEADER_THROTTLED);
        throttle(1);
        topics.reassign(partition, List.of(1, 3));
        soon().until(() -> logs.end(3, partition) > 0);
        assertThat(reassignments().get(partition))
                .returns(List.of(3), PartitionReassignment::addingReplicas)
                .returns(List.of(2), PartitionReassignment::removingReplicas);

        get(cluster.admin()
                .alterPartitionReassignments(Map.of(partition, Optional.empty()))
                .all());

        topics.awaitReplicas(partition, List.of(1, 2));
        soon().until(() -> logs.directory(3, partition), Optional::isEmpty);
        assertThat(reassignments()).isEmpty();

        throttle(Long.MAX_VALUE);
        topics.reassign(partition, List.of(3));
        topics.awaitReplicas(partition, List.of(3));
        Values.assertRange(clients.read(partition), 0, RECORDS);
    }

    @Test
    void severalPartitionsMoveToOtherBrokersAndDirectoriesAtOnceUnderLoad() {
        Map<TopicPartition, List<Integer>> targets = Map.of(
                filled("new-leader", List.of(1, 2), LEADER_THROTTLED), List.of(3, 2),
                filled("new-follower", List.of(2, 3), LEADER_THROTTLED), List.of(2, 1),
                filled("all-new", List.of(3), LEADER_THROTTLED), List.of(1, 2));
        try (SteadyTraffic traffic = new SteadyTraffic(cluster, List.copyOf(targets.keySet()))) {
            throttle(1);
            traffic.awaitProgress();

            targets.forEach(topics::reassign);
            Map<TopicPartitionReplica, String> directories = new HashMap<>();
            targets.forEach((partition, replicas) -> {
                topics.awaitState(partition, state -> state.replicas().containsAll(replicas));
                replicas.forEach(broker -> directories.putAll(otherDirectory(broker, partition)));
            });
            get(cluster.admin().alterReplicaLogDirs(directories).all());
            assertThat(reassignments()).containsOnlyKeys(targets.keySet());
            throttle(Long.MAX_VALUE);

            targets.forEach(topics::awaitReplicas);
            awaitDirectories(directories);
            targets.forEach((partition, replicas) -> soon().untilAsserted(() -> assertThat(Cluster.BROKERS)
                    .filteredOn(broker -> logs.directory(broker, partition).isPresent())
                    .hasSameElementsAs(replicas)));
            traffic.assertIntact();
        }
        targets.keySet()
                .forEach(partition -> Values.assertRange(clients.read(partition).subList(0, RECORDS), 0, RECORDS));
    }

    @Test
    void aFollowerMovesToAnotherDirectoryWhileItsLeaderChanges() {
        TopicPartition partition = filled("directory", List.of(1, 2, 3), "min.insync.replicas=3");
        Map<TopicPartitionReplica, String> target = otherDirectory(3, partition);
        try (SteadyTraffic traffic = new SteadyTraffic(cluster, List.of(partition))) {
            topics.setOnBrokers(DIRECTORY_RATE + 1);

            get(cluster.admin().alterReplicaLogDirs(target).all());
            traffic.awaitProgress();
            topics.moveLeader(partition, 2);
            traffic.awaitProgress();
            assertThat(otherDirectory(3, partition)).as("the move is not over").isEqualTo(target);
            topics.setOnBrokers(DIRECTORY_RATE + Long.MAX_VALUE);

            awaitDirectories(target);
            traffic.awaitProgress();
            topics.moveLeader(partition, 3);
            traffic.assertIntact();
        }
    }

    private TopicPartition filled(String topic, List<Integer> replicas, String setting) {
        TopicPartition partition = topics.create(topic, replicas, setting);
        clients.write(partition, Values.range(0, RECORDS), "batch.size=65000");
        return partition;
    }

    private void throttle(long bytesPerSecond) {
        topics.setOnBrokers(
                "leader.replication.throttled.rate=" + bytesPerSecond,
                "follower.replication.throttled.rate=" + bytesPerSecond);
    }

    private Map<TopicPartition, PartitionReassignment> reassignments() {
        return get(cluster.admin().listPartitionReassignments().reassignments());
    }

    private Map<TopicPartitionReplica, String> otherDirectory(int broker, TopicPartition partition) {
        List<Path> logDirs = cluster.spec(broker).logDirs();
        int current =
                logDirs.indexOf(logs.directory(broker, partition).orElseThrow().getParent());
        return Map.of(
                new TopicPartitionReplica(partition.topic(), partition.partition(), broker),
                logDirs.get(1 - current).toString());
    }

    private void awaitDirectories(Map<TopicPartitionReplica, String> targets) {
        targets.forEach((replica, logDir) -> {
            TopicPartition partition = new TopicPartition(replica.topic(), replica.partition());
            soon().untilAsserted(() -> assertThat(logs.directory(replica.brokerId(), partition))
                    .contains(Path.of(logDir, partition.toString())));
        });
    }
}
