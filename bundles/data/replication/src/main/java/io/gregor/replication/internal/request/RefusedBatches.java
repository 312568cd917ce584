package io.gregor.replication.internal.request;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.gregor.internal.replication.ProducerLimit.ReachedException;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.apache.kafka.common.errors.OutOfOrderSequenceException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.storage.internals.log.RecordValidationException;
import org.jspecify.annotations.Nullable;

/**
 * Lets a producer retry the batches that it had sent behind one that was refused for the moment. They leave a gap, and
 * on OUT_OF_ORDER_SEQUENCE_NUMBER librdkafka silently renumbers its records in flight for all partitions. Those that
 * were stored already are then stored twice. Shared: any thread; only failed appends come here.
 */
final class RefusedBatches {
    /** Beyond this, the producer whose refusal is the oldest gets the log's error. */
    private static final int MAX_PRODUCERS = 10_000;

    /** The sequence that follows the batch that was refused last. */
    @GuardedBy("this")
    private final Map<Producer, Integer> following = new LinkedHashMap<>();

    private record Producer(TopicIdPartition partition, long id, short epoch) {}

    /**
     * Notes a failed append, and returns its error for the client. A batch that comes again without its predecessor
     * gets the log's error.
     */
    RuntimeException errorOf(TopicIdPartition partition, MemoryRecords records, RuntimeException fault) {
        boolean isGap = fault instanceof OutOfOrderSequenceException;
        Throwable cause = fault instanceof RecordValidationException verdict ? verdict.invalidException() : fault;
        RecordBatch batch = isGap || cause instanceof RetriableException ? firstBatch(records) : null;
        if (batch == null || !batch.hasProducerId()) {
            return fault;
        }
        if (fault instanceof ReachedException && batch.baseSequence() == 0) {
            return fault; // such batches are many, and UnknownProducers holds back what follows them
        }
        Producer producer = new Producer(partition, batch.producerId(), batch.producerEpoch());
        synchronized (this) {
            Integer expected = following.remove(producer);
            if (isGap && (expected == null || expected != batch.baseSequence())) {
                return fault;
            }
            if (following.size() == MAX_PRODUCERS) {
                following.remove(following.keySet().iterator().next());
            }
            following.put(producer, DefaultRecordBatch.incrementSequence(batch.lastSequence(), 1));
        }
        return isGap
                ? new NotEnoughReplicasException("the batch before sequence=" + batch.baseSequence() + " of producerId="
                        + producer.id() + " was refused for the moment; retry in order")
                : fault;
    }

    /** Null unless it has a whole header, which nothing has checked if this broker is not the leader. */
    private static @Nullable RecordBatch firstBatch(MemoryRecords records) {
        try {
            RecordBatch first = records.firstBatch();
            return first == null || first.sizeInBytes() < DefaultRecordBatch.RECORD_BATCH_OVERHEAD ? null : first;
        } catch (KafkaException unreadable) {
            return null;
        }
    }
}
