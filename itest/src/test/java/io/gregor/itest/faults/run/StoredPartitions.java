package io.gregor.itest.faults.run;

import io.gregor.itest.cluster.Waits;
import io.gregor.itest.faults.Node;
import io.gregor.itest.faults.Testbed;
import io.gregor.itest.faults.hosts.Health;
import io.gregor.testkit.replica.StoredPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/** Immutable. Asks a healed cluster what its disks must hold. */
final class StoredPartitions {
    private StoredPartitions() {}

    /** All partitions and the metadata log. */
    static List<StoredPartition> of(Testbed testbed) {
        Health health = new Health(testbed);
        var partitions = health.partitions();
        var starts = offsets(testbed, partitions.keySet(), OffsetSpec.earliest());
        var ends = offsets(testbed, partitions.keySet(), OffsetSpec.latest());
        Map<Integer, Node> nodes = testbed.nodes().stream().collect(Collectors.toMap(Node::id, node -> node));
        Set<String> tiered = tiered(testbed, partitions.keySet());
        List<StoredPartition> stored = new ArrayList<>();
        partitions.forEach((partition, state) -> stored.add(new StoredPartition(
                partition,
                Health.ids(state.replicas()).stream()
                        .map(nodes::get)
                        .map(node -> node.logDirectoryOf(partition).orElse(node.dataDirectory()))
                        .toList(),
                starts.get(partition).offset(),
                ends.get(partition).offset(),
                tiered.contains(partition.topic()))));
        QuorumInfo quorum = health.quorum();
        stored.add(new StoredPartition(
                new TopicPartition("__cluster_metadata", 0),
                testbed.voters().stream().map(Node::metadataDirectory).toList(),
                0,
                quorum.voters().stream()
                        .mapToLong(QuorumInfo.ReplicaState::logEndOffset)
                        .reduce(quorum.highWatermark(), Math::min),
                false));
        return stored;
    }

    private static Set<String> tiered(Testbed testbed, Set<TopicPartition> partitions) {
        Set<ConfigResource> topics = partitions.stream()
                .map(partition -> new ConfigResource(ConfigResource.Type.TOPIC, partition.topic()))
                .collect(Collectors.toSet());
        return Waits.get(testbed.admin().describeConfigs(topics).all()).entrySet().stream()
                .filter(topic ->
                        topic.getValue().get("remote.storage.enable").value().equals("true"))
                .map(topic -> topic.getKey().name())
                .collect(Collectors.toSet());
    }

    private static Map<TopicPartition, ListOffsetsResultInfo> offsets(
            Testbed testbed, Set<TopicPartition> partitions, OffsetSpec spec) {
        return Waits.get(testbed.admin()
                .listOffsets(partitions.stream().collect(Collectors.toMap(partition -> partition, partition -> spec)))
                .all());
    }
}
