package io.gregor.replication.internal.partition;

import java.util.Collection;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.errors.UnknownTopicIdException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.metadata.MetadataCache;
import org.jspecify.annotations.Nullable;

/** The partitions that have a replica on this broker. Shared: any thread; changed by leadership changes only. */
public final class Partitions {
    private final ConcurrentHashMap<TopicPartition, Partition> partitions = new ConcurrentHashMap<>();
    private final MetadataCache metadata;

    public Partitions(MetadataCache metadata) {
        this.metadata = metadata;
    }

    /** The partition, offline or not; null if there is none. */
    public @Nullable Partition find(TopicPartition topicPartition) {
        return partitions.get(topicPartition);
    }

    /** The partition; null if it is offline or not on this broker. */
    public @Nullable Partition online(TopicPartition topicPartition) {
        Partition partition = partitions.get(topicPartition);
        return partition == null || partition.isOffline() ? null : partition;
    }

    /** NONE if the partition is online on this broker, otherwise the error for the client. */
    public Errors error(TopicPartition topicPartition) {
        Partition partition = partitions.get(topicPartition);
        if (partition != null) {
            return partition.isOffline() ? Errors.KAFKA_STORAGE_ERROR : Errors.NONE;
        }
        return metadata.contains(topicPartition) ? Errors.NOT_LEADER_OR_FOLLOWER : Errors.UNKNOWN_TOPIC_OR_PARTITION;
    }

    /** Returns an online partition, or throws the error for the client. */
    public Partition require(TopicPartition topicPartition) {
        Partition partition = partitions.get(topicPartition);
        if (partition == null) {
            throw error(topicPartition).exception("partition=" + topicPartition + " is not here");
        }
        if (partition.isOffline()) {
            throw new KafkaStorageException("partition=" + topicPartition + " is in an offline log directory");
        }
        return partition;
    }

    /** Returns an online partition, and checks the topic id if the client sent one. */
    public Partition require(TopicIdPartition requested) {
        Partition partition = require(requested.topicPartition());
        if (!requested.topicId().equals(partition.topicId())
                && !requested.topicId().equals(Uuid.ZERO_UUID)) {
            throw new UnknownTopicIdException(
                    "partition=" + requested + " has another topic id here: topicId=" + partition.topicId());
        }
        return partition;
    }

    public void put(Partition partition) {
        partitions.put(partition.topicPartition(), partition);
    }

    /** Removes and returns the partition; null if there is none. */
    public @Nullable Partition remove(TopicPartition topicPartition) {
        return partitions.remove(topicPartition);
    }

    /** All partitions, including offline ones. */
    public Collection<Partition> all() {
        return partitions.values();
    }

    /** The number of partitions whose latest metadata change could not be applied. */
    public int failedCount() {
        return (int) partitions.values().stream().filter(Partition::hasFailed).count();
    }

    /** Those of the topics of which this broker has no partition or, with {@code onlyLed}, leads none. */
    public Set<String> absent(Set<String> topics, boolean onlyLed) {
        Set<String> absent = new HashSet<>(topics);
        Iterator<Partition> all = partitions.values().iterator();
        while (!absent.isEmpty() && all.hasNext()) {
            Partition partition = all.next();
            if (!onlyLed || partition.leadership().isLocal()) {
                absent.remove(partition.topicPartition().topic());
            }
        }
        return absent;
    }
}
