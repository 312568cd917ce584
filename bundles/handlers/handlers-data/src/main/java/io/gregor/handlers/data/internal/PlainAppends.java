package io.gregor.handlers.data.internal;

import io.gregor.internal.dispatch.InlineHandler;
import io.gregor.internal.replication.Replicas;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.metadata.MetadataCache;
import org.apache.kafka.server.record.BrokerCompressionType;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.apache.kafka.storage.internals.log.UnifiedLog;

/**
 * Recognizes a Produce request that only checks its batches and copies them into the page cache. It needs little
 * decompression, no compression, no sync and no transaction coordinator. Immutable.
 */
public final class PlainAppends {
    private static final long MAX_UNPACKED_BYTES = 2 * 1024 * 1024;

    private PlainAppends() {}

    /** Whether all appends of the request are plain, and few. */
    public static boolean areAll(ProduceRequest produce, MetadataCache cache, Replicas replicas) {
        if (produce.transactionalId() != null) {
            return false;
        }
        int partitions = 0;
        long unpackedBytes = 0;
        for (TopicProduceData topic : produce.data().topicData()) {
            partitions += topic.partitionData().size();

            if (partitions > InlineHandler.MAX_NAMED || !isPlain(name(topic, cache), topic, replicas)) {
                return false;
            }
            for (PartitionProduceData partition : topic.partitionData()) {
                unpackedBytes += UnpackedSize.atMost(partition.records());
            }
        }
        return unpackedBytes <= MAX_UNPACKED_BYTES;
    }

    /** The topic's name; empty for an unknown id. */
    static String name(TopicProduceData topic, MetadataCache cache) {
        return topic.name().isEmpty() ? cache.getTopicName(topic.topicId()).orElse("") : topic.name();
    }

    private static boolean isPlain(String name, TopicProduceData topic, Replicas replicas) {
        for (PartitionProduceData partition : topic.partitionData()) {
            UnifiedLog log =
                    replicas.log(new TopicPartition(name, partition.index())).orElse(null);
            if (log == null || !isPlain(log.config(), partition.records()) || isEpochEmpty(log)) {
                return false;
            }
        }
        return true;
    }

    /** The first record of a leader epoch waits for a sync of the epoch. */
    private static boolean isEpochEmpty(UnifiedLog log) {
        return log.leaderEpochCache()
                .latestEntry()
                .map(epoch -> epoch.startOffset() >= log.logEndOffset())
                .orElse(true);
    }

    private static boolean isPlain(LogConfig config, BaseRecords records) {
        return config.flushInterval == Long.MAX_VALUE
                && (config.compressionType == BrokerCompressionType.PRODUCER
                        || (config.compressionType == BrokerCompressionType.UNCOMPRESSED
                                && BatchHeaders.isUncompressed(records)));
    }
}
