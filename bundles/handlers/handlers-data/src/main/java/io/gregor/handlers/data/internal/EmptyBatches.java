package io.gregor.handlers.data.internal;

import io.gregor.api.Request;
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
import org.jspecify.annotations.Nullable;

/**
 * Leads a consumer over stored batches without records, which dead letters and compaction leave. kafkajs spins on a
 * response that has only such batches, and kafka-python 2.0.2 throws. Neither tells its software. Immutable.
 */
final class EmptyBatches {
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
