package io.gregor.transactions.internal;

import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.TopicImage;

/**
 * The partition of {@code __transaction_state} that a transactional id belongs to: its leader is the coordinator.
 * Immutable.
 */
public final class TransactionPartition {
    private TransactionPartition() {}

    /**
     * Computes the partition from the partition count in the metadata, to find the coordinator.
     *
     * @param configured {@code transaction.state.log.num.partitions}, used until the topic exists
     */
    public static int of(String transactionalId, MetadataImage image, int configured) {
        TopicImage topic = image.topics().getTopic(Topic.TRANSACTION_STATE_TOPIC_NAME);
        return of(
                transactionalId, topic == null ? configured : topic.partitions().size());
    }

    /** Computes the partition for a given partition count, which must be at least 1. */
    public static int of(String transactionalId, int partitions) {
        return Utils.abs(transactionalId.hashCode()) % partitions;
    }
}
