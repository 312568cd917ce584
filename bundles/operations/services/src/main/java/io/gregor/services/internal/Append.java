package io.gregor.services.internal;

import io.gregor.shared.produce.AppendTerms;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;

/** Records that are stored together or not at all. Owned by the loop once it has them. */
final class Append {
    /** The controller counts producer ids up from 0, and never gets here. */
    private static final long LEASE_PRODUCER_ID = 1L << 62;

    private static final int OVERHEAD_BYTES = 256;

    final String topic;
    final List<SimpleRecord> records;
    final int bytes;
    final CompletableFuture<RecordMetadata> result = new CompletableFuture<>();

    /** Throws if the records may no longer be sent. */
    Runnable check = () -> {};

    /** What the leader must do beyond an ordinary append. */
    @Nullable
    AppendTerms terms;

    /** For a client's records: the terms once the topic turns out to have a record filter. */
    AppendTerms.@Nullable AsClient client;

    /** If set, the records must not go to a later topic of the same name. */
    @Nullable
    Uuid topicId;

    /** If set, the leader stores the records only as the next in this sequence. */
    int sequence = RecordBatch.NO_SEQUENCE;

    /** Negative if any will do. */
    int partition;

    boolean isAlone;
    long sinceMs;

    Append(String topic, int partition, List<SimpleRecord> records) {
        this.topic = topic;
        this.partition = partition;
        this.records = records;
        this.bytes = DefaultRecordBatch.sizeInBytes(records) + OVERHEAD_BYTES;
    }

    boolean sharesBatch() {
        return !isAlone && sequence == RecordBatch.NO_SEQUENCE && !(terms instanceof AppendTerms.IfKeyUnchanged);
    }

    static MemoryRecords batch(List<Append> appends) {
        SimpleRecord[] all =
                appends.stream().flatMap(one -> one.records.stream()).toArray(SimpleRecord[]::new);
        int first = appends.get(0).sequence;
        return first == RecordBatch.NO_SEQUENCE
                ? MemoryRecords.withRecords(Compression.NONE, all)
                : MemoryRecords.withIdempotentRecords(Compression.NONE, LEASE_PRODUCER_ID, (short) 0, first, all);
    }

    void stored(long offset, long logAppendTimeMs) {
        SimpleRecord first = records.get(0);
        result.complete(new RecordMetadata(
                new TopicPartition(topic, partition),
                offset,
                0,
                logAppendTimeMs == RecordBatch.NO_TIMESTAMP ? first.timestamp() : logAppendTimeMs,
                first.key() == null ? -1 : first.key().remaining(),
                first.value() == null ? -1 : first.value().remaining()));
    }
}
