package io.gregor.engine.log;

import java.util.Optional;
import org.apache.kafka.storage.internals.log.BatchMetadata;
import org.apache.kafka.storage.internals.log.ProducerStateEntry;

/**
 * Recognizes a batch that an idempotent producer sends again. The build patches Kafka's {@code ProducerStateEntry} to call this
 * class, because Kafka's own search builds a stream for each append. Called under the log's lock.
 */
public final class DuplicateBatch {
    private DuplicateBatch() {}

    /** Returns the oldest of the producer's retained batches that has exactly these sequence numbers. */
    public static Optional<BatchMetadata> find(ProducerStateEntry producer, int firstSequence, int lastSequence) {
        for (BatchMetadata batch : producer.batchMetadata()) {
            if (batch.lastSeq() == lastSequence && batch.firstSeq() == firstSequence) {
                return Optional.of(batch);
            }
        }
        return Optional.empty();
    }
}
