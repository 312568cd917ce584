package io.gregor.itest.faults.changes;

import io.gregor.itest.cluster.Waits;
import io.gregor.itest.faults.Testbed;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;

/** Immutable. The four keys of a replication throttle, on all brokers and for all replicas of some topics. */
public record Throttle(Testbed testbed, Steps steps, Set<String> topics) {
    public void set(int bytesPerSecond) {
        alterBrokers(OpType.SET, String.valueOf(bytesPerSecond));
        alterTopics(OpType.SET, "*");
    }

    /** The topics come first, because they do not need every broker. */
    public void remove() {
        alterTopics(OpType.DELETE, null);
        alterBrokers(OpType.DELETE, null);
    }

    private void alterBrokers(OpType type, String value) {
        List<String> ids =
                testbed.nodes().stream().map(node -> String.valueOf(node.id())).toList();
        alter(ConfigResource.Type.BROKER, ids, both("rate", type, value));
    }

    private void alterTopics(OpType type, String value) {
        alter(ConfigResource.Type.TOPIC, topics, both("replicas", type, value));
    }

    private static List<AlterConfigOp> both(String suffix, OpType type, String value) {
        return Stream.of("leader", "follower")
                .map(side -> new AlterConfigOp(new ConfigEntry(side + ".replication.throttled." + suffix, value), type))
                .toList();
    }

    private void alter(ConfigResource.Type type, Collection<String> names, List<AlterConfigOp> changes) {
        Map<ConfigResource, Collection<AlterConfigOp>> request = new HashMap<>();
        names.forEach(name -> request.put(new ConfigResource(type, name), changes));
        steps.await(
                "the throttle of " + names,
                () -> Waits.get(testbed.admin().incrementalAlterConfigs(request).all()));
    }
}
