import java.util.Map;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.server.policy.CreateTopicPolicy;

/** Holds new topics to a naming convention and a size. The active controller calls it, so deploy it on all controllers. */
public class TopicRules implements CreateTopicPolicy {
    static final String NAMES = "[a-z][a-z0-9-]*\\.[A-Za-z0-9._-]+";
    static final int MAX_PARTITIONS = 120;

    public void validate(RequestMetadata topic) {
        if (topic.topic().startsWith("__")) return; // the cluster's own
        if (!topic.topic().matches(NAMES)) {
            throw new PolicyViolationException("topic=" + topic.topic() + " must begin with its team: sales.orders");
        }
        int partitions = topic.numPartitions() != null ? topic.numPartitions() : topic.replicasAssignments().size();
        if (partitions > MAX_PARTITIONS) {
            throw new PolicyViolationException("partitions=" + partitions + " must be <= " + MAX_PARTITIONS);
        }
    }

    public void configure(Map<String, ?> settings) {}

    public void close() {}
}
