package io.gregor.itest.cluster;

import static io.gregor.itest.cluster.Waits.get;
import static io.gregor.itest.cluster.Waits.soon;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.requests.DescribeTopicPartitionsRequest;
import org.apache.kafka.common.requests.DescribeTopicPartitionsResponse;

/** Creates, describes and moves the partitions of a {@link Cluster}. Owned by the test thread. */
public final class ClusterTopics {
    private final Cluster cluster;

    ClusterTopics(Cluster cluster) {
        this.cluster = cluster;
    }

    /** Creates a topic with one partition, which the first replica leads. Settings are {@code key=value}. */
    public TopicPartition create(String topic, List<Integer> replicas, String... settings) {
        return create(new NewTopic(topic, Map.of(0, replicas)), 1, settings).get(0);
    }

    /** Creates a topic with three replicas, which the controller places. */
    public List<TopicPartition> create(String topic, int partitions, String... settings) {
        return create(new NewTopic(topic, partitions, (short) 3), partitions, settings);
    }

    private List<TopicPartition> create(NewTopic topic, int count, String... settings) {
        get(cluster.admin()
                .createTopics(List.of(topic.configs(ClusterClients.parse(settings))))
                .all());
        List<TopicPartition> partitions = IntStream.range(0, count)
                .mapToObj(index -> new TopicPartition(topic.name(), index))
                .toList();
        partitions.forEach(partition -> awaitState(partition, state -> state.leader() >= 0));
        return partitions;
    }

    /** Changes settings of a topic, and waits until a broker describes them. */
    public void set(String topic, String... settings) {
        set(new ConfigResource(ConfigResource.Type.TOPIC, topic), settings);
    }

    /** Changes settings of each running broker, and waits until it describes them. */
    public void setOnBrokers(String... settings) {
        cluster.running().forEach(id -> set(new ConfigResource(ConfigResource.Type.BROKER, id.toString()), settings));
    }

    private void set(ConfigResource resource, String... settings) {
        Map<String, String> values = ClusterClients.parse(settings);
        List<AlterConfigOp> changes = new ArrayList<>();
        values.forEach(
                (key, value) -> changes.add(new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET)));
        get(cluster.admin().incrementalAlterConfigs(Map.of(resource, changes)).all());
        soon().untilAsserted(() -> assertThat(
                        get(cluster.admin().describeConfigs(List.of(resource)).all())
                                .get(resource)
                                .entries())
                .filteredOn(entry -> values.containsKey(entry.name())
                        && (entry.isSensitive() || values.get(entry.name()).equals(entry.value())))
                .hasSize(values.size()));
    }

    /** The partitions of these topics, or of all topics, as one broker knows them now. */
    public Map<TopicPartition, PartitionState> statesAt(int broker, String... topics) {
        var response = (DescribeTopicPartitionsResponse)
                cluster.call(broker, new DescribeTopicPartitionsRequest.Builder(List.of(topics)).build());
        Map<TopicPartition, PartitionState> states = new HashMap<>();
        for (var topic : response.data().topics()) {
            for (var partition : topic.partitions()) {
                states.put(
                        new TopicPartition(topic.name(), partition.partitionIndex()),
                        new PartitionState(
                                partition.leaderId(),
                                partition.leaderEpoch(),
                                partition.replicaNodes(),
                                // a replica that was copied anew joins a moment before the controller can elect it
                                partition.isrNodes().stream()
                                        .filter(id ->
                                                !partition.offlineReplicas().contains(id))
                                        .collect(Collectors.toUnmodifiableSet()),
                                Set.copyOf(Objects.requireNonNullElse(partition.eligibleLeaderReplicas(), List.of()))));
            }
        }
        return states;
    }

    /** The state on which all running brokers agree. */
    public PartitionState state(TopicPartition partition) {
        return awaitState(partition, state -> true);
    }

    /** Waits until all running brokers agree on a state that meets the condition. */
    public PartitionState awaitState(TopicPartition partition, Predicate<PartitionState> condition) {
        return soon().alias("state of " + partition)
                .until(
                        () -> distinctStates(partition),
                        states -> states.size() == 1 && states.get(0) != null && condition.test(states.get(0)))
                .get(0);
    }

    private List<PartitionState> distinctStates(TopicPartition partition) {
        return cluster.running().stream()
                .map(broker -> statesAt(broker, partition.topic()).get(partition))
                .distinct()
                .toList();
    }

    /** Waits until the ISR has exactly these members. */
    public PartitionState awaitIsr(TopicPartition partition, Integer... members) {
        return awaitState(partition, state -> state.isr().equals(Set.of(members)));
    }

    public PartitionState awaitFullIsr(TopicPartition partition) {
        return awaitState(partition, PartitionState::hasFullIsr);
    }

    /** Waits until all replicas of all topics, internal ones too, are in sync. */
    public void awaitFullIsr() {
        soon().untilAsserted(() -> cluster.running()
                .forEach(broker -> assertThat(statesAt(broker).entrySet())
                        .filteredOn(partition -> !partition.getValue().hasFullIsr())
                        .isEmpty()));
    }

    /** Starts a reassignment. */
    public void reassign(TopicPartition partition, List<Integer> replicas) {
        get(cluster.admin()
                .alterPartitionReassignments(Map.of(partition, Optional.of(new NewPartitionReassignment(replicas))))
                .all());
    }

    /** Waits until the partition has these replicas, all in sync. */
    public PartitionState awaitReplicas(TopicPartition partition, List<Integer> replicas) {
        return awaitState(partition, state -> state.replicas().equals(replicas) && state.hasFullIsr());
    }

    /** Makes one of the replicas the preferred one and, once it is in sync, the leader. */
    public void moveLeader(TopicPartition partition, int broker) {
        PartitionState before = awaitState(partition, state -> state.isr().contains(broker));
        if (before.leader() != broker) {
            reassign(
                    partition,
                    Stream.concat(Stream.of(broker), before.replicas().stream())
                            .distinct()
                            .toList());
            elect(ElectionType.PREFERRED, partition);
            awaitState(partition, state -> state.leader() == broker);
        }
    }

    /** Asks for an election, and fails if the controller holds none. */
    public void elect(ElectionType type, TopicPartition partition) {
        get(cluster.admin().electLeaders(type, Set.of(partition)).all());
    }

    /** Asks the leader for an offset; the latest one is its high watermark. */
    public long offset(TopicPartition partition, OffsetSpec which) {
        return get(cluster.admin().listOffsets(Map.of(partition, which)).partitionResult(partition))
                .offset();
    }
}
