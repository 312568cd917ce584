package io.gregor.services.internal;

import io.gregor.shared.fetch.AbortedBatches;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.CloseableIterator;

/**
 * The committed records of one partition in a Fetch response. Immutable.
 *
 * @param nextOffset where reading continues
 * @param isAtEnd whether the leader had no more
 */
record Decoded(
        TopicIdPartition partition, List<ConsumerRecord<byte[], byte[]>> records, long nextOffset, boolean isAtEnd) {
    /** Of one record, and of those that are decoded at a time. A small compressed batch can exceed the heap. */
    static final int LIMIT_BYTES = 8 * 1024 * 1024;

    private static final int OVERHEAD_BYTES = 128;

    static Decoded of(TopicIdPartition partition, FetchResponseData.PartitionData data, long from) {
        AbortedBatches aborted = new AbortedBatches(Objects.requireNonNullElse(data.abortedTransactions(), List.of()));
        List<ConsumerRecord<byte[], byte[]>> found = new ArrayList<>();
        long next = from;
        long bytes = 0;
        for (RecordBatch batch : FetchResponse.recordsOrFail(data).batches()) {
            batch.ensureValid();
            if (!aborted.isAborted(batch) && !batch.isControlBatch() && !Objects.equals(batch.countOrNull(), 0)) {
                try (CloseableIterator<Record> records =
                        batch.streamingIterator(BufferSupplier.NO_CACHING, LIMIT_BYTES)) {
                    while (records.hasNext()) {
                        Record record = records.next();
                        if (bytes > LIMIT_BYTES) {
                            return new Decoded(partition, found, record.offset(), false);
                        } else if (record.offset() >= from) {
                            found.add(copy(partition, batch, record));
                            bytes += record.sizeInBytes() + OVERHEAD_BYTES * (1L + record.headers().length);
                        }
                    }
                }
            }
            next = Math.max(next, batch.nextOffset());
        }
        return new Decoded(partition, found, next, next >= data.lastStableOffset());
    }

    private static ConsumerRecord<byte[], byte[]> copy(TopicIdPartition partition, RecordBatch batch, Record record) {
        return new ConsumerRecord<>(
                partition.topic(),
                partition.partition(),
                record.offset(),
                record.timestamp(),
                batch.timestampType(),
                record.keySize(),
                record.valueSize(),
                Utils.toNullableArray(record.key()),
                Utils.toNullableArray(record.value()),
                new RecordHeaders(record.headers()),
                Optional.of(batch.partitionLeaderEpoch()).filter(epoch -> epoch >= 0));
    }

    ConsumerRecords<byte[], byte[]> forListener() {
        return new ConsumerRecords<>(
                records.isEmpty() ? Map.of() : Map.of(partition.topicPartition(), records),
                Map.of(partition.topicPartition(), new OffsetAndMetadata(nextOffset)));
    }
}
