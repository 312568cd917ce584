package io.gregor.itest.shipped;

import io.gregor.itest.cluster.NodeSpec;
import io.gregor.itest.cluster.Waits;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/** What the tests of the plugin {@code balance} share. Immutable. */
public final class Balancing {
    private Balancing() {}

    /** The disk of a build machine may be nearly full. */
    public static NodeSpec enable(NodeSpec spec) {
        new Operator(spec.home()).deploy("balance");
        return spec.with(List.of("balance.reserve.percent=0"));
    }

    /** The throttles among the cluster's defaults and on its topics, each as {@code TOPIC KEY=VALUE}. */
    public static List<String> throttles(Admin admin) {
        List<ConfigResource> all = new ArrayList<>(List.of(new ConfigResource(ConfigResource.Type.BROKER, "")));
        Waits.get(admin.listTopics(new ListTopicsOptions().listInternal(true)).names())
                .forEach(name -> all.add(new ConfigResource(ConfigResource.Type.TOPIC, name)));
        List<String> found = new ArrayList<>();
        Waits.get(admin.describeConfigs(all).all()).forEach((resource, config) -> config.entries().stream()
                .filter(entry -> !entry.isDefault() && entry.name().matches(".*\\.throttled\\..*|replica\\.alter\\..*"))
                .forEach(entry -> found.add(resource.name() + " " + entry.name() + "=" + entry.value())));
        return found;
    }

    /** The bytes that the new replicas of reassignments and of moves between disks lack, beside the largest replica. */
    public static long bytesToCopy(Admin admin) {
        Map<TopicPartition, PartitionReassignment> reassignments =
                Waits.get(admin.listPartitionReassignments().reassignments());
        List<Integer> brokers = Waits.get(admin.describeCluster().nodes()).stream()
                .map(Node::id)
                .toList();
        Map<TopicPartition, Long> largest = new HashMap<>();
        Map<TopicPartition, List<Long>> copies = new HashMap<>();
        Waits.get(admin.describeLogDirs(brokers).allDescriptions()).forEach((broker, disks) -> disks.values()
                .forEach(disk -> disk.replicaInfos().forEach((partition, replica) -> {
                    largest.merge(partition, replica.size(), Math::max);
                    PartitionReassignment move = reassignments.get(partition);
                    if (replica.isFuture()
                            || (move != null && move.addingReplicas().contains(broker))) {
                        copies.computeIfAbsent(partition, key -> new ArrayList<>())
                                .add(replica.size());
                    }
                })));
        return copies.entrySet().stream()
                .flatMapToLong(each -> each.getValue().stream().mapToLong(size -> largest.get(each.getKey()) - size))
                .sum();
    }
}
