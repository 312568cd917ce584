package io.gregor.replication.internal.partition;

import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.record.internal.FileLogInputStream.FileChannelRecordBatch;
import org.apache.kafka.common.record.internal.FileRecords.TimestampAndOffset;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.storage.internals.log.AsyncOffsetReader;
import org.apache.kafka.storage.internals.log.LogSegment;
import org.apache.kafka.storage.internals.log.OffsetResultHolder;
import org.apache.kafka.storage.internals.log.TimestampOffset;
import org.apache.kafka.storage.internals.log.UnifiedLog;

/**
 * Searches a log by time. Kafka's log looks into one segment only, which it chooses by its largest timestamp. If that is
 * the timestamp of an empty batch, it finds nothing, and this class goes on. Immutable.
 */
final class TimeSearch {
    private TimeSearch() {}

    /** Like {@link UnifiedLog#fetchOffsetByTimestamp}. */
    static OffsetResultHolder find(UnifiedLog log, long timestamp, Optional<AsyncOffsetReader> remote) {
        OffsetResultHolder result = log.fetchOffsetByTimestamp(timestamp, remote.map(reader -> thenLocal(reader, log)));
        if (result.timestampAndOffsetOpt().isPresent()
                || result.futureHolderOpt().isPresent()) {
            return result;
        }
        try {
            if (timestamp == ListOffsetsRequest.MAX_TIMESTAMP) {
                return new OffsetResultHolder(newest(log));
            }
            return timestamp < 0 ? result : new OffsetResultHolder(first(log, timestamp, log.logStartOffset()));
        } catch (IOException unreadable) {
            throw new KafkaStorageException(
                    "partition=" + log.topicPartition() + " cannot be searched by time", unreadable);
        }
    }

    private static AsyncOffsetReader thenLocal(AsyncOffsetReader reader, UnifiedLog log) {
        return (partition, timestamp, start, epochs, local) ->
                reader.asyncOffsetRead(partition, timestamp, start, epochs, () -> {
                    Optional<TimestampAndOffset> found = local.get();
                    return found.isPresent() ? found : first(log, timestamp, log.localLogStartOffset());
                });
    }

    private static Optional<TimestampAndOffset> first(UnifiedLog log, long timestamp, long startOffset)
            throws IOException {
        for (LogSegment segment : log.logSegments()) {
            if (segment.maxTimestampSoFar() >= timestamp) {
                Optional<TimestampAndOffset> found = segment.findOffsetByTimestamp(
                        timestamp, startOffset, log.config().maxDecompressedMessageBytes());
                if (found.isPresent()) {
                    return found;
                }
            }
        }
        return Optional.empty();
    }

    /** The first record with the largest timestamp. The newest segments come first, since they rule out most others. */
    private static Optional<TimestampAndOffset> newest(UnifiedLog log) throws IOException {
        List<LogSegment> segments = log.logSegments();
        long largest = RecordBatch.NO_TIMESTAMP;
        for (int i = segments.size() - 1; i >= 0; i--) {
            largest = largestOfRecords(segments.get(i), largest);
        }
        return largest < 0 ? Optional.empty() : first(log, largest, log.logStartOffset());
    }

    /** Steps back through the time index: all batches before an entry are older than it. */
    private static long largestOfRecords(LogSegment segment, long atLeast) throws IOException {
        long largest = atLeast;
        long possible = segment.maxTimestampSoFar();
        int end = segment.size();
        while (possible > largest) {
            TimestampOffset entry = segment.timeIndex().lookup(possible);
            int start = segment.offsetIndex().lookup(entry.offset()).position();
            for (FileChannelRecordBatch batch : segment.log().batchesFrom(start)) {
                if (batch.position() >= end) {
                    break;
                } else if (!Objects.equals(batch.countOrNull(), 0)) {
                    largest = Math.max(largest, batch.maxTimestamp());
                }
            }
            end = start;
            possible = entry.timestamp() - 1;
        }
        return largest;
    }
}
