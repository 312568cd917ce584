package io.gregor.api.cluster;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.osgi.annotation.versioning.ProviderType;

/**
 * The brokers, topics and replicas as this node knows them now. It is empty or behind while the node starts, and checks
 * no rights. Sizes, paths and offsets come from {@link ClusterAdmin}. Shared: any thread; nothing blocks, and all
 * results are immutable.
 */
@ProviderType
public interface ClusterMetadata {

    /**
     * This node.
     *
     * @return its {@code node.id}
     */
    int nodeId();

    /**
     * The registered brokers.
     *
     * @return fenced ones too, in the order of their ids
     */
    List<Broker> brokers();

    /**
     * The log directories of a broker as the controller knows them, also while the broker is down.
     *
     * @param brokerId its {@code node.id}
     * @return without those that have failed; empty if it is not registered, or below metadata.version 3.7-IV2
     */
    default List<Directory> directories(int brokerId) {
        return List.of();
    }

    /**
     * Reads dynamic broker settings, all as of one moment.
     *
     * @param broker a {@code node.id}, or empty for the cluster's defaults, as in the name of a {@code ConfigResource}
     * @param keys the keys to read
     * @return the stored texts of those that are set there; no other level and no default fills in for them
     */
    default Map<String, String> brokerSettings(String broker, Set<String> keys) {
        return Map.of();
    }

    /**
     * The names of the topics.
     *
     * @return internal ones too
     */
    Set<String> topicNames();

    /**
     * Describes a topic, in a time that grows with its partitions.
     *
     * @param name the topic's name
     * @return empty if there is no such topic
     */
    Optional<Topic> topic(String name);

    /**
     * Reads a plugin's settings on a topic.
     *
     * @param topic the topic's name
     * @param keys the keys to read, as in {@link io.gregor.api.TopicSettings#topicSettings}
     * @return their values with types and defaults; empty if the topic has none of them
     * @throws org.apache.kafka.common.config.ConfigException if the stored values do not fit the definition
     */
    Optional<AbstractConfig> settings(String topic, ConfigDef keys);

    /**
     * A registered broker.
     *
     * @param id its {@code node.id}
     * @param rack its {@code broker.rack}
     * @param isFenced whether the controller takes it for absent
     * @param isShuttingDown whether it has begun a controlled shutdown
     */
    record Broker(int id, Optional<String> rack, boolean isFenced, boolean isShuttingDown) {}

    /**
     * A log directory. The controller refuses every assignment that names a broker whose directories are all cordoned.
     *
     * @param id its {@code directory.id}, which changes when it is formatted again
     * @param isCordoned whether it gets no new partitions (KIP-1066)
     */
    record Directory(Uuid id, boolean isCordoned) {}

    /**
     * A topic.
     *
     * @param name its name
     * @param id differs from that of a deleted topic with the same name
     * @param settings those of Kafka's keys that are set on it; a plugin's may be secret, and are left out
     * @param partitions in the order of their indexes
     */
    record Topic(String name, Uuid id, Map<String, String> settings, List<Partition> partitions) {}

    /**
     * A partition, with the ids of its brokers.
     *
     * @param index from 0
     * @param leader -1 if it has none
     * @param leaderEpoch grows with each change of the leader
     * @param replicas the preferred leader first
     * @param isr the in-sync replicas
     * @param adding the replicas that a reassignment adds
     * @param removing the replicas that a reassignment removes
     */
    record Partition(
            int index,
            int leader,
            int leaderEpoch,
            List<Integer> replicas,
            List<Integer> isr,
            List<Integer> adding,
            List<Integer> removing) {}
}
