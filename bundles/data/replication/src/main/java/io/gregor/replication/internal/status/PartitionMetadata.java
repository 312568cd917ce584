package io.gregor.replication.internal.status;

import java.util.Arrays;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.TopicImage;
import org.apache.kafka.metadata.BrokerRegistration;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.metadata.Replicas;
import org.apache.kafka.server.config.QuotaConfig;

/** What one metadata image says about a partition. Immutable. */
record PartitionMetadata(MetadataImage image, Uuid topicId, TopicPartition name, PartitionRegistration registration) {
    /** All partitions, ordered by topic and number. */
    static Stream<PartitionMetadata> all(MetadataImage image) {
        return image.topics().topicsById().values().stream()
                .sorted(Comparator.comparing(TopicImage::name))
                .flatMap(topic -> topic.partitions().entrySet().stream()
                        .sorted(Map.Entry.comparingByKey())
                        .map(one -> new PartitionMetadata(
                                image, topic.id(), new TopicPartition(topic.name(), one.getKey()), one.getValue())));
    }

    /** Without ELR, the last leader stays in the ISR of an offline partition. It does not count as in sync. */
    static boolean isInSync(PartitionRegistration registration, int brokerId) {
        return registration.hasLeader() && Replicas.contains(registration.isr, brokerId);
    }

    boolean isFullyInSync() {
        return registration.hasLeader() && registration.isr.length == registration.replicas.length;
    }

    int leader() {
        return registration.leader;
    }

    ReplicaId replica(int brokerId) {
        return new ReplicaId(topicId, name.partition(), brokerId);
    }

    Optional<BrokerRegistration> broker(int id) {
        return Optional.ofNullable(image.cluster().broker(id));
    }

    /** The effective min ISR. The leader's file is not in the metadata, so the caller passes its own static value. */
    int minIsr(int staticValue) {
        int configured = topicValue(TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG)
                .or(() -> brokerValue(leader(), TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG))
                .map(Integer::parseInt)
                .orElse(staticValue);
        return Math.min(configured, registration.replicas.length);
    }

    /** The leader's throttle in bytes per second, if it applies to this partition. */
    Optional<Long> leaderThrottle() {
        return throttle(
                leader(),
                QuotaConfig.LEADER_REPLICATION_THROTTLED_REPLICAS_CONFIG,
                QuotaConfig.LEADER_REPLICATION_THROTTLED_RATE_CONFIG);
    }

    /** A follower's throttle in bytes per second, if it applies to this partition. */
    Optional<Long> followerThrottle(int brokerId) {
        return throttle(
                brokerId,
                QuotaConfig.FOLLOWER_REPLICATION_THROTTLED_REPLICAS_CONFIG,
                QuotaConfig.FOLLOWER_REPLICATION_THROTTLED_RATE_CONFIG);
    }

    /** The lower of the leader's and this follower's throttle. */
    Optional<Long> lowestThrottle(int brokerId) {
        return Stream.concat(leaderThrottle().stream(), followerThrottle(brokerId).stream())
                .min(Long::compare);
    }

    private Optional<Long> throttle(int brokerId, String replicasKey, String rateKey) {
        String entry = name.partition() + ":" + brokerId;
        return topicValue(replicasKey)
                .filter(list -> Arrays.stream(list.split(","))
                        .map(String::trim)
                        .anyMatch(one -> one.equals("*") || one.equals(entry)))
                .flatMap(list -> brokerValue(brokerId, rateKey))
                .map(Long::parseLong)
                .filter(rate -> rate < Long.MAX_VALUE);
    }

    private Optional<String> topicValue(String key) {
        return value(ConfigResource.Type.TOPIC, name.topic(), key);
    }

    private Optional<String> brokerValue(int id, String key) {
        return value(ConfigResource.Type.BROKER, Integer.toString(id), key)
                .or(() -> value(ConfigResource.Type.BROKER, "", key));
    }

    private Optional<String> value(ConfigResource.Type type, String resource, String key) {
        return Optional.ofNullable(image.configs()
                        .configMapForResource(new ConfigResource(type, resource))
                        .get(key))
                .map(String::trim);
    }
}
