package io.gregor.replication.internal.partition;

import io.gregor.internal.replication.Replicas.PartitionRecords;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.requests.ProduceResponse.RecordError;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.PrimitiveRef;
import org.apache.kafka.server.common.RequestLocal;
import org.apache.kafka.server.record.BrokerCompressionType;
import org.apache.kafka.storage.internals.log.AppendOrigin;
import org.apache.kafka.storage.internals.log.LogAppendInfo;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.apache.kafka.storage.internals.log.LogValidator;
import org.apache.kafka.storage.internals.log.RecordValidationException;
import org.apache.kafka.storage.internals.log.UnifiedLog;

/**
 * Appends a producer's batch from which a filter has dropped records. It keeps its range of offsets and sequences, as
 * after compaction. The log takes such a batch only with its final offsets, and then checks little, so this class runs
 * Kafka's checks of a client's batch first. Immutable; the caller keeps other appends out.
 */
final class GappedAppend {
    private GappedAppend() {}

    /** The batch is no duplicate, and not transactional. */
    static LogAppendInfo append(
            UnifiedLog log, PartitionRecords one, int leaderEpoch, Time time, LogValidator.MetricsRecorder faults) {
        MemoryRecords gapped = one.records();
        RecordBatch batch = gapped.firstBatch();
        List<Record> kept = Utils.toList(batch);
        LogConfig config = log.config();
        long nowMs = time.milliseconds();
        MemoryRecords placed =
                kept.isEmpty() ? empty(log, batch, leaderEpoch, nowMs) : place(log, batch, kept, leaderEpoch, nowMs);
        try {
            // The origin skips only the checks of the header, which dispatch has made. It changes the given batch.
            new LogValidator(
                            gapped,
                            log.topicPartition(),
                            time,
                            batch.compressionType(),
                            Compression.NONE,
                            config.compact,
                            RecordBatch.MAGIC_VALUE_V2,
                            config.messageTimestampType,
                            config.messageTimestampBeforeMaxMs,
                            config.messageTimestampAfterMaxMs,
                            leaderEpoch,
                            AppendOrigin.COORDINATOR,
                            config.maxDecompressedMessageBytes())
                    .validateMessagesAndAssignOffsets(PrimitiveRef.ofLong(0), faults, BufferSupplier.NO_CACHING);
        } catch (RecordValidationException invalid) {
            throw new RecordValidationException(
                    invalid.invalidException(),
                    invalid.recordErrors().stream()
                            .map(error -> new RecordError(
                                    (int) kept.get(error.batchIndex).offset(), error.message))
                            .toList());
        }
        if (batch.hasProducerId()) {
            log.producerStateManager()
                    .prepareUpdate(batch.producerId(), AppendOrigin.CLIENT)
                    .append(placed.firstBatch(), Optional.empty());
        }
        LogAppendInfo appended =
                ResizedAppend.append(log, one, placed, leaderEpoch, AppendOrigin.RAFT_LEADER, RequestLocal.noCaching());
        if (config.messageTimestampType == TimestampType.LOG_APPEND_TIME) {
            appended.setLogAppendTime(nowMs);
        }
        return appended;
    }

    private static MemoryRecords place(
            UnifiedLog log, RecordBatch batch, List<Record> kept, int leaderEpoch, long nowMs) {
        long base = log.logEndOffset();
        try (MemoryRecordsBuilder builder = MemoryRecords.builder(
                ByteBuffer.allocate(batch.sizeInBytes()),
                RecordBatch.MAGIC_VALUE_V2,
                BrokerCompressionType.targetCompression(log.config().compression, batch.compressionType()),
                log.config().messageTimestampType,
                base,
                nowMs,
                batch.producerId(),
                batch.producerEpoch(),
                batch.baseSequence(),
                false,
                leaderEpoch)) {
            kept.forEach(record -> builder.appendWithOffset(base + record.offset(), record));
            builder.overrideLastOffset(base + batch.lastOffset());
            return builder.build();
        }
    }

    /**
     * An empty batch stays near the time of its neighbours, so that a search by time seldom enters its segment in vain.
     * Nobody has checked the producer's timestamp: one in the future would hold up retention, and one long ago would
     * make the log forget the producer.
     */
    private static long timestampOfEmpty(UnifiedLog log, RecordBatch batch, long nowMs) {
        if (log.config().messageTimestampType == TimestampType.LOG_APPEND_TIME
                || batch.maxTimestamp() < 0
                || nowMs - batch.maxTimestamp() > log.config().messageTimestampBeforeMaxMs) {
            return nowMs;
        }
        try {
            return Math.min(
                    nowMs, Math.max(batch.maxTimestamp(), log.activeSegment().maxTimestampSoFar()));
        } catch (IOException unreadable) {
            throw new KafkaStorageException(
                    "the time index of partition=" + log.topicPartition() + " cannot be read", unreadable);
        }
    }

    private static MemoryRecords empty(UnifiedLog log, RecordBatch batch, int leaderEpoch, long nowMs) {
        TimestampType type = log.config().messageTimestampType;
        ByteBuffer bytes = ByteBuffer.allocate(DefaultRecordBatch.RECORD_BATCH_OVERHEAD);
        DefaultRecordBatch.writeEmptyHeader(
                bytes,
                RecordBatch.MAGIC_VALUE_V2,
                batch.producerId(),
                batch.producerEpoch(),
                batch.baseSequence(),
                log.logEndOffset(),
                log.logEndOffset() + batch.lastOffset(),
                leaderEpoch,
                type,
                timestampOfEmpty(log, batch, nowMs),
                false,
                false);
        return MemoryRecords.readableRecords(bytes.flip());
    }
}
