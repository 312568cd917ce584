package io.gregor.api.records;

import java.util.concurrent.CompletionStage;
import org.osgi.annotation.versioning.ProviderType;

/** The batch that a producer sends to one partition. Owned by the thread of the call. */
@ProviderType
public interface WrittenRecords extends FilteredRecords {

    /**
     * Marks a record as bad. Nothing of the batch is stored, and the producer gets INVALID_RECORD with the index and
     * the reason of each bad record (KIP-467). The request's other partitions go on.
     *
     * @param record one of these records; a second reason for it is ignored
     * @param reason up to 1,000 characters; once a batch has 64,000 characters of reasons, only indexes are sent
     * @throws IllegalArgumentException if the record is not one of these
     */
    void refuse(FilteredRecord record, String reason);

    /**
     * Leaves a record out of the log, and stores the others. The producer gets no error, and an offset that stays a gap,
     * as after compaction. To keep the record elsewhere, suspend until it is stored there.
     *
     * @param record one of these records
     * @throws IllegalArgumentException if the record is not one of these
     * @throws IllegalStateException if the batch {@linkplain #isTransactional is transactional}; refuse it instead
     */
    void drop(FilteredRecord record);

    /**
     * The id of an idempotent or transactional producer. With the epoch and {@link FilteredRecord#sequence}, it
     * identifies a record across retries.
     *
     * @return the id, or -1
     */
    long producerId();

    /**
     * The epoch of the producer id.
     *
     * @return the epoch, or -1
     */
    short producerEpoch();

    /**
     * Whether the batch belongs to a transaction, which may still be aborted.
     *
     * @return the flag of the batch
     */
    boolean isTransactional();

    /**
     * Whether the producer waits for a response. A producer with {@code acks=0} never learns of a refusal and sends nothing again,
     * so {@link #drop} its bad records instead of refusing the batch.
     *
     * @return false for {@code acks=0}
     */
    default boolean isAcknowledged() {
        return true;
    }

    /**
     * Asks what becomes of the batch after this filter. The outcome concerns the batch as the last filter leaves it, so give a filter that
     * must know single records the lowest {@code service.ranking}.
     *
     * @return a stage that always completes normally, on a thread of its own, and perhaps after the producer has its response
     */
    CompletionStage<WriteOutcome> outcome();
}
