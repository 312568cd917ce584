package io.gregor.shared.keys;

import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.server.config.AbstractKafkaConfig;
import org.jspecify.annotations.Nullable;

/** The topics of the coordinators, which a broker creates at their first use, and the keys that size them. Immutable. */
public enum InternalTopic {
    OFFSETS(Topic.GROUP_METADATA_TOPIC_NAME, "consumer groups", "offsets.topic.replication.factor", null),
    TRANSACTIONS(
            Topic.TRANSACTION_STATE_TOPIC_NAME,
            "transactions",
            "transaction.state.log.replication.factor",
            "transaction.state.log.min.isr"),
    SHARES(
            Topic.SHARE_GROUP_STATE_TOPIC_NAME,
            "share groups",
            "share.coordinator.state.topic.replication.factor",
            "share.coordinator.state.topic.min.isr");

    private final String topic;
    private final String users;
    private final String factorKey;
    private final @Nullable String minIsrKey;

    InternalTopic(String topic, String users, String factorKey, @Nullable String minIsrKey) {
        this.topic = topic;
        this.users = users;
        this.factorKey = factorKey;
        this.minIsrKey = minIsrKey;
    }

    /** The internal topic with this name, if it is one. */
    public static Optional<InternalTopic> named(String name) {
        return Stream.of(values()).filter(one -> one.topic.equals(name)).findFirst();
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
                + " and restart; the topic keeps that factor, and is lost with "
                + (brokers == 1 ? "one disk" : brokers + " disks");
    }
}
