package io.gregor.itest.shipped;

import io.gregor.itest.cluster.NodeSpec;
import io.gregor.itest.cluster.Waits;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.ToLongFunction;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.PartitionReassignment;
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

    /** The bytes that new replicas lack, beside the largest replica of their partition. Empty without a reassignment. */
    public static OptionalLong bytesToCopy(Admin admin) {
        Map<TopicPartition, PartitionReassignment> moves =
                Waits.get(admin.listPartitionReassignments().reassignments());
        if (moves.isEmpty()) {
            return OptionalLong.empty();
        }
        Set<Integer> brokers = new HashSet<>();
        moves.values().forEach(move -> brokers.addAll(move.replicas()));
        Map<Integer, Map<String, LogDirDescription>> disks =
                Waits.get(admin.describeLogDirs(brokers).allDescriptions());
        long lacking = 0;
        for (Map.Entry<TopicPartition, PartitionReassignment> move : moves.entrySet()) {
            ToLongFunction<Integer> size = broker -> disks.get(broker).values().stream()
                    .map(disk -> disk.replicaInfos().get(move.getKey()))
                    .mapToLong(replica -> replica == null ? 0 : replica.size())
                    .max()
                    .orElse(0);
            long largest =
                    move.getValue().replicas().stream().mapToLong(size).max().orElse(0);
            for (Integer added : move.getValue().addingReplicas()) {
                lacking += largest - size.applyAsLong(added);
            }
        }
        return OptionalLong.of(lacking);
    }
}
