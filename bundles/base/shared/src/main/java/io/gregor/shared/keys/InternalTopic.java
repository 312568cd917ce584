package io.gregor.shared.keys;

import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.server.config.AbstractKafkaConfig;
import org.jspecify.annotations.Nullable;

/** The topics of the coordinators, which a broker creates at their first use, and the keys that size them. Immutable. */
public enum InternalTopic {
    OFFSETS(
            Topic.GROUP_METADATA_TOPIC_NAME,
            "consumer groups",
            "offsets.topic.replication.factor",
            "offsets.topic.segment.bytes",
            null),
    TRANSACTIONS(
            Topic.TRANSACTION_STATE_TOPIC_NAME,
            "transactions",
            "transaction.state.log.replication.factor",
            "transaction.state.log.segment.bytes",
            "transaction.state.log.min.isr"),
    SHARES(
            Topic.SHARE_GROUP_STATE_TOPIC_NAME,
            "share groups",
            "share.coordinator.state.topic.replication.factor",
            "share.coordinator.state.topic.segment.bytes",
            "share.coordinator.state.topic.min.isr");

    private final String topic;
    private final String users;
    private final String factorKey;
    private final String segmentKey;
    private final @Nullable String minIsrKey;

    InternalTopic(String topic, String users, String factorKey, String segmentKey, @Nullable String minIsrKey) {
        this.topic = topic;
        this.users = users;
        this.factorKey = factorKey;
        this.segmentKey = segmentKey;
        this.minIsrKey = minIsrKey;
    }

    /** The internal topic with this name, if it is one. */
    public static Optional<InternalTopic> named(String name) {
        return Stream.of(values()).filter(one -> one.topic.equals(name)).findFirst();
    }

    /** Returns the internal topic whose replication factor, segment size or least ISR this key gives. */
    public static Optional<InternalTopic> createdWith(String key) {
        return Stream.of(values())
                .filter(one -> key.equals(one.factorKey) || key.equals(one.segmentKey) || key.equals(one.minIsrKey))
                .findFirst();
    }

    /** Returns the name of the topic. */
    public String topic() {
        return topic;
    }

    /** Returns the key that gives the size of the topic's segments. */
    public String segmentKey() {
        return segmentKey;
    }

    /** Returns the warning that a new value of this key leaves the existing topic unchanged, with the command that changes the topic. */
    public String comesTooLate(String key) {
        String command = key.equals(factorKey)
                ? "topic:replicas " + topic + " N"
                : "topic:set " + topic + " "
                        + (key.equals(segmentKey)
                                ? TopicConfig.SEGMENT_BYTES_CONFIG
                                : TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG)
                        + "=N";
        return key + " does not change topic=" + topic + ", which exists already; use " + command;
    }

    /** The replication factor with which the topic is created. */
    public int factor(AbstractKafkaConfig config) {
        return config.getShort(factorKey);
    }

    /** The line for a cluster with fewer brokers than the factor. */
    public String lacksBrokers(AbstractKafkaConfig config, int brokers) {
        boolean isMinIsrTooHigh = minIsrKey != null
                && config.values().get(minIsrKey) instanceof Number minIsr
                && minIsr.intValue() > brokers;
        return factorKey + "=" + factor(config) + " needs more brokers than the cluster has (brokers=" + brokers
                + "), so " + users + " wait for topic=" + topic + ": start the other brokers, or set " + factorKey + "="
                + brokers + (isMinIsrTooHigh ? " and " + minIsrKey + "=" + brokers : "")
                + "; the topic keeps that factor, and is lost with "
                + (brokers == 1 ? "one disk" : brokers + " disks");
    }
}
