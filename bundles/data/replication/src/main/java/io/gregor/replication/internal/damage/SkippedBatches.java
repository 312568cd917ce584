package io.gregor.replication.internal.damage;

import io.gregor.replication.internal.partition.Partition;
import java.io.IOException;
import java.util.List;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.storage.internals.log.FetchDataInfo;
import org.apache.kafka.storage.internals.log.LogOffsetMetadata;
import org.apache.kafka.storage.internals.log.LogSegment;
import org.apache.kafka.storage.internals.log.UnifiedLog;

/**
 * Keeps a read from passing over damage. Kafka's log takes a batch whose length reaches beyond the file for the end of
 * the segment, and continues in the next one. A consumer would miss the records between, and a follower would copy the
 * gap. Immutable.
 */
public final class SkippedBatches {
    private SkippedBatches() {}

    /** Throws a {@link CorruptRecordException} if the read begins behind its offset because of such a batch. */
    public static void refuse(Partition partition, long offset, FetchDataInfo read) {
        LogOffsetMetadata first = read.fetchOffsetMetadata;
        if (first.messageOffset <= offset || (first.segmentBaseOffset <= offset && read.records.sizeInBytes() > 0)) {
            return;
        }
        partition.readLock().lock();
        try {
            UnifiedLog log = partition.log();
            for (LogSegment segment : log == null ? List.<LogSegment>of() : log.logSegments(offset, offset + 1)) {
                requireReadable(segment, offset);
            }
        } catch (IOException e) {
            throw new KafkaStorageException("cannot read an index of partition=" + partition.topicPartition(), e);
        } finally {
            partition.readLock().unlock();
        }
    }

    private static void requireReadable(LogSegment segment, long offset) throws IOException {
        int bytes = segment.size();
        int position = segment.offsetIndex().lookup(offset).position();
        for (RecordBatch batch : segment.log().batchesFrom(position)) {
            if (batch.lastOffset() >= offset) {
                return;
            }
            position += batch.sizeInBytes();
        }
        if (position < bytes) {
            throw new CorruptRecordException("a batch reaches beyond its segment: position=" + position + " file="
                    + segment.log().file());
        }
    }
}
