package io.gregor.replication.internal.partition;

import io.gregor.internal.replication.Replicas.PartitionRecords;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.server.common.RequestLocal;
import org.apache.kafka.server.record.BrokerCompressionType;
import org.apache.kafka.storage.internals.log.AppendOrigin;
import org.apache.kafka.storage.internals.log.LogAppendInfo;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.apache.kafka.storage.internals.log.RecordValidationException;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.apache.kafka.storage.internals.log.VerificationGuard;

/**
 * Appends a batch whose size a filter has changed. A producer cannot know what filters add, so {@code max.message.bytes}
 * applies to what it sent, and the result has a wider limit. Only a private method of the log checks a client's batch
 * without its size. Immutable.
 */
final class ResizedAppend {
    private static final long GROWTH_FACTOR = 4;

    /** Keeps a topic of very large batches within what its consumers can receive. */
    private static final long MAX_GROWTH_BYTES = 16 << 20;

    private static final MethodHandle APPEND = findAppend();

    private ResizedAppend() {}

    /** Appends {@code records}, which are those of {@code one}, perhaps with their final offsets. */
    static LogAppendInfo append(
            UnifiedLog log,
            PartitionRecords one,
            MemoryRecords records,
            int leaderEpoch,
            AppendOrigin origin,
            RequestLocal local) {
        if (records.sizeInBytes() == one.sentBytes()
                || one.sentBytes() > log.config().maxMessageSize()) {
            return log.appendAsLeader(records, leaderEpoch, origin, local, one.guard(), one.transactionVersion());
        }
        MemoryRecords stored = asStored(records, log.config());
        boolean assignsOffsets = origin != AppendOrigin.RAFT_LEADER;
        boolean ignoresSize = true;
        try {
            return (LogAppendInfo) APPEND.invokeExact(
                    log,
                    stored,
                    origin,
                    assignsOffsets,
                    leaderEpoch,
                    Optional.of(local),
                    one.guard(),
                    ignoresSize,
                    RecordBatch.CURRENT_MAGIC_VALUE,
                    one.transactionVersion());
        } catch (RuntimeException | Error unchecked) {
            throw unchecked;
        } catch (Throwable fault) {
            throw new IllegalStateException(fault);
        }
    }

    /** The batch in its final codec, so that the log does not change the size that was checked. */
    private static MemoryRecords asStored(MemoryRecords records, LogConfig config) {
        CompressionType codec = records.firstBatch().compressionType();
        Compression target = BrokerCompressionType.targetCompression(config.compression, codec);
        boolean isEmpty = records.sizeInBytes() == DefaultRecordBatch.RECORD_BATCH_OVERHEAD;
        MemoryRecords stored = isEmpty || target.type() == codec ? records : encode(records.firstBatch(), target);
        long limit = Math.min(config.maxMessageSize() * GROWTH_FACTOR, config.maxMessageSize() + MAX_GROWTH_BYTES);
        if (stored.sizeInBytes() > limit) {
            throw tooLarge(stored, limit, "max.message.bytes");
        }
        // No replica takes a batch that is larger than a segment. Every client can read gzip.
        if (stored.sizeInBytes() > config.segmentSize() && config.compression.isEmpty()) {
            stored = encode(stored.firstBatch(), Compression.gzip().build());
        }
        if (stored.sizeInBytes() > config.segmentSize()) {
            throw tooLarge(stored, config.segmentSize(), "segment.bytes");
        }
        return stored;
    }

    private static RecordValidationException tooLarge(MemoryRecords records, long limit, String key) {
        return new RecordValidationException(
                new RecordTooLargeException("the filters make the batch too large: sizeBytes=" + records.sizeInBytes()
                        + " limitBytes=" + limit + "; send smaller batches, or raise the topic's " + key),
                List.of());
    }

    private static MemoryRecords encode(RecordBatch batch, Compression codec) {
        try (MemoryRecordsBuilder builder = MemoryRecords.builder(
                ByteBuffer.allocate(batch.sizeInBytes()),
                RecordBatch.MAGIC_VALUE_V2,
                codec,
                batch.timestampType(),
                batch.baseOffset(),
                batch.maxTimestamp(),
                batch.producerId(),
                batch.producerEpoch(),
                batch.baseSequence(),
                batch.isTransactional(),
                batch.partitionLeaderEpoch())) {
            batch.forEach(builder::append);
            builder.overrideLastOffset(batch.lastOffset());
            return builder.build();
        }
    }

    private static MethodHandle findAppend() {
        MethodType type = MethodType.methodType(
                LogAppendInfo.class,
                MemoryRecords.class,
                AppendOrigin.class,
                boolean.class,
                int.class,
                Optional.class,
                VerificationGuard.class,
                boolean.class,
                byte.class,
                short.class);
        try {
            return MethodHandles.privateLookupIn(UnifiedLog.class, MethodHandles.lookup())
                    .findVirtual(UnifiedLog.class, "append", type);
        } catch (ReflectiveOperationException fault) {
            throw new LinkageError("this version of Kafka has no UnifiedLog.append", fault);
        }
    }
}
