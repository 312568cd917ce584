package io.gregor.handlers.data.internal;

import io.gregor.api.Request;
import io.gregor.internal.replication.Replicas.PartitionFetch;
import io.gregor.shared.fetch.OffsetBridge;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.network.ClientInformation;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.server.storage.log.FetchPartitionData;
import org.jspecify.annotations.Nullable;

/**
 * Leads a consumer over stored batches without records, which dead letters and compaction leave. kafkajs spins on a
 * response that has only such batches, and kafka-python 2.0.2 throws. Neither tells its software. Immutable.
 */
public final class EmptyBatches {
    /** Each costs reads of the file, perhaps on a network thread. The next fetch bridges further ones. */
    private static final int MAX_BRIDGED = 256;

    private EmptyBatches() {}

    static boolean mayStop(Request request) {
        return request.context().clientInformation.equals(ClientInformation.EMPTY);
    }

    /** What the consumer gets instead of these records; null if it can read them. */
    static @Nullable MemoryRecords bridge(Records records, Request request) {
        if (records.sizeInBytes() == 0) {
            return null;
        }
        try {
            RecordBatch last = lastIfAllEmpty(records);
            return last == null
                    ? null
                    : OffsetBridge.endAt(
                            List.of(),
                            last.lastOffset(),
                            last.partitionLeaderEpoch(),
                            OffsetBridge.skipsControlBatches(request.apiKey(), request.apiVersion()));
        } catch (KafkaException foundWhenItIsSent) {
            return null;
        }
    }

    /**
     * kafka-python 2.0.2 ignores a bridge that ends at offset 0, which is all that it gets if the first segment ends there.
     * This moves such partitions to offset 1, and returns whether the fetch must therefore be read again.
     */
    public static boolean skipOffsetZero(
            Request request, List<PartitionFetch> requested, List<FetchPartitionData> sent) {
        if (OffsetBridge.skipsControlBatches(request.apiKey(), request.apiVersion())) {
            return false;
        }
        boolean hasSkipped = false;
        for (int i = 0; i < sent.size(); i++) {
            Records records = sent.get(i).records;
            if (requested.get(i).request().fetchOffset == 0
                    && sent.get(i).highWatermark > 1
                    && records.sizeInBytes() > 0
                    && !advances(records)) {
                requested.set(i, from(requested.get(i), 1));
                hasSkipped = true;
            }
        }
        return hasSkipped;
    }

    /** The same fetch from another offset. */
    static PartitionFetch from(PartitionFetch one, long offset) {
        FetchRequest.PartitionData wanted = one.request();
        return new PartitionFetch(
                one.partition(),
                new FetchRequest.PartitionData(
                        wanted.topicId, offset, wanted.logStartOffset, wanted.maxBytes, wanted.currentLeaderEpoch));
    }

    /** Whether these records move a consumer on. A bridge that ends at offset 0 may not. */
    static boolean advances(Records records) {
        if (!(records instanceof MemoryRecords)) {
            return records.sizeInBytes() > 0;
        }
        return records.lastBatch()
                .filter(last -> last.lastOffset() > 0 || !Objects.equals(last.countOrNull(), 0))
                .isPresent();
    }

    private static @Nullable RecordBatch lastIfAllEmpty(Records records) {
        RecordBatch last = null;
        Iterator<? extends RecordBatch> batches = records.batches().iterator();
        for (int i = 0; i < MAX_BRIDGED && batches.hasNext(); i++) {
            last = batches.next();
            if (last.sizeInBytes() != DefaultRecordBatch.RECORD_BATCH_OVERHEAD
                    || !last.isValid()
                    || !Objects.equals(last.countOrNull(), 0)) {
                return null;
            }
        }
        return last;
    }
}
