package io.gregor.replication.internal.partition;

import io.gregor.internal.replication.ProducerLimit;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.storage.internals.log.BatchMetadata;
import org.apache.kafka.storage.internals.log.LogSegment;
import org.apache.kafka.storage.internals.log.ProducerStateEntry;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the retry of one of a producer's last five batches. The log has them in memory, but its snapshots keep
 * only the last one. So after a restart or a truncation it refuses the retry of an earlier one as out of order, and the
 * client writes those records again in a new epoch. This class finds such a batch in the segments. Immutable.
 */
final class StoredBatches {
    /** A client can ask again and again, so one search reads no more headers than this. */
    private static final int MAX_HEADERS = 10_000;

    private StoredBatches() {}

    /**
     * The earlier append of this batch, or null.
     *
     * @throws KafkaStorageException if a segment cannot be read; clients retry that with the same sequences
     */
    static @Nullable BatchMetadata find(UnifiedLog log, RecordBatch retry) {
        List<BatchMetadata> remembered = remembered(log, retry);
        for (BatchMetadata stored : remembered) {
            if (hasSequences(retry, stored.firstSeq(), stored.lastSeq())) {
                return stored;
            }
        }
        if (remembered.isEmpty()
                || remembered.size() >= ProducerStateEntry.NUM_BATCHES_TO_RETAIN
                || !precedes(retry, remembered.get(0))) {
            return null;
        }
        try {
            return searchBack(log, retry, remembered.get(0).firstOffset());
        } catch (IOException | KafkaException unreadable) {
            throw new KafkaStorageException(
                    "partition=" + log.topicPartition() + " cannot be searched for a retry of producerId="
                            + retry.producerId(),
                    unreadable);
        }
    }

    /** The producer's batches of this epoch that the log has in memory, the oldest first. */
    private static List<BatchMetadata> remembered(UnifiedLog log, RecordBatch retry) {
        if (!retry.hasProducerId() || !ProducerLimit.isKnown(log, retry.producerId())) {
            return List.of();
        }
        // A copy, because an append on the producer's previous connection may change the entry meanwhile.
        Object[] copy = log.producerStateManager()
                .lastEntry(retry.producerId())
                .filter(entry -> entry.producerEpoch() == retry.producerEpoch())
                .map(entry -> entry.batchMetadata().toArray())
                .orElse(new Object[0]);
        return Arrays.stream(copy)
                .filter(Objects::nonNull)
                .map(BatchMetadata.class::cast)
                .toList();
    }

    /** Sequences begin again at 0 after the largest int, so the nearer half of that circle counts as earlier. */
    private static boolean precedes(RecordBatch retry, BatchMetadata stored) {
        int distance = (stored.firstSeq() - retry.lastSequence()) & Integer.MAX_VALUE;
        return distance > 0 && distance <= Integer.MAX_VALUE / 2;
    }

    /** Segments can only be read forwards, so each step reads from an index entry to where the step before began. */
    private static @Nullable BatchMetadata searchBack(UnifiedLog log, RecordBatch retry, long endOffset)
            throws IOException {
        List<LogSegment> segments = log.logSegments();
        int index = segments.size() - 1;
        int headers = 0;
        long end = endOffset;
        while (index >= 0) {
            LogSegment segment = segments.get(index);
            long start = end;
            if (segment.baseOffset() < end) {
                int position = segment.offsetIndex().lookup(end - 1).position();
                for (RecordBatch batch : segment.log().batchesFrom(position)) {
                    if (batch.baseOffset() >= end) {
                        break;
                    } else if (++headers > MAX_HEADERS) {
                        return null;
                    } else if (isSame(batch, retry)) {
                        return metadataOf(batch);
                    }
                    start = Math.min(start, batch.baseOffset());
                }
            }
            if (start == end) {
                index--;
            }
            end = start;
        }
        return null;
    }

    private static boolean isSame(RecordBatch batch, RecordBatch retry) {
        return batch.producerId() == retry.producerId()
                && batch.producerEpoch() == retry.producerEpoch()
                && !batch.isControlBatch()
                && hasSequences(retry, batch.baseSequence(), batch.lastSequence());
    }

    private static boolean hasSequences(RecordBatch retry, int first, int last) {
        return retry.baseSequence() == first && retry.lastSequence() == last;
    }

    private static BatchMetadata metadataOf(RecordBatch batch) {
        int offsetDelta = (int) (batch.lastOffset() - batch.baseOffset());
        return new BatchMetadata(batch.lastSequence(), batch.lastOffset(), offsetDelta, batch.maxTimestamp());
    }
}
