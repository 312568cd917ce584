package io.gregor.services.internal;

import io.gregor.api.cluster.ClusterMetadata;
import io.gregor.shared.topics.PluginTopicConfigs;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.metadata.BrokerRegistration;
import org.apache.kafka.metadata.PartitionRegistration;

/** Shows plugins the node's metadata image. Shared: any thread. */
public final class ImageMetadata implements ClusterMetadata {
    private final OwnNode node;

    public ImageMetadata(OwnNode node) {
        this.node = node;
    }

    @Override
    public int nodeId() {
        return node.id();
    }

    @Override
    public List<Broker> brokers() {
        return node.image().cluster().brokers().values().stream()
                .map(broker -> new Broker(broker.id(), broker.rack(), broker.fenced(), broker.inControlledShutdown()))
                .sorted(Comparator.comparingInt(Broker::id))
                .toList();
    }

    @Override
    public List<Directory> directories(int brokerId) {
        BrokerRegistration broker = node.image().cluster().broker(brokerId);
        if (broker == null) {
            return List.of();
        }
        List<Uuid> cordoned = Objects.requireNonNullElse(broker.cordonedDirectories(), List.of());
        return broker.directories().stream()
                .map(id -> new Directory(id, cordoned.contains(id)))
                .toList();
    }

    @Override
    public Map<String, String> brokerSettings(String broker, Set<String> keys) {
        Map<String, String> values = new HashMap<>(
                node.image().configs().configMapForResource(new ConfigResource(ConfigResource.Type.BROKER, broker)));
        values.keySet().retainAll(keys);
        return Map.copyOf(values);
    }

    @Override
    public Set<String> topicNames() {
        return Collections.unmodifiableSet(node.image().topics().topicsByName().keySet());
    }

    @Override
    public Optional<Topic> topic(String name) {
        MetadataImage image = node.image();
        return Optional.ofNullable(image.topics().getTopic(name))
                .map(topic -> new Topic(
                        name,
                        topic.id(),
                        Map.copyOf(ofKafka(image, name)),
                        new TreeMap<>(topic.partitions())
                                .entrySet().stream()
                                        .map(one -> partition(one.getKey(), one.getValue()))
                                        .toList()));
    }

    private static Partition partition(int index, PartitionRegistration one) {
        return new Partition(
                index,
                one.leader,
                one.leaderEpoch,
                ids(one.replicas),
                ids(one.isr),
                ids(one.addingReplicas),
                ids(one.removingReplicas));
    }

    private static List<Integer> ids(int[] brokers) {
        return Arrays.stream(brokers).boxed().toList();
    }

    @Override
    public Optional<AbstractConfig> settings(String topic, ConfigDef keys) {
        MetadataImage image = node.image();
        Map<String, String> values = ofKafka(image, topic);
        values.putAll(PluginTopicConfigs.of(image, topic));
        values.keySet().retainAll(keys.names());
        return values.isEmpty() ? Optional.empty() : Optional.of(new AbstractConfig(keys, values, false));
    }

    private static Map<String, String> ofKafka(MetadataImage image, String topic) {
        Map<String, String> values = new HashMap<>(
                image.configs().configMapForResource(new ConfigResource(ConfigResource.Type.TOPIC, topic)));
        values.keySet().removeIf(PluginTopicConfigs::isOfPlugin);
        return values;
    }
}
