package io.gregor.api.records;

import java.time.Instant;
import java.util.Optional;
import org.apache.kafka.common.protocol.Errors;
import org.osgi.annotation.versioning.ProviderType;

/**
 * The records that a consumer is about to get from one partition. They may include some that it will skip, such as
 * those before its offset in the first batch. Owned by the thread of the call.
 */
@ProviderType
public interface FetchedRecords extends FilteredRecords {

    /**
     * Hides a record from this consumer, which sees a gap in the offsets as after compaction.
     *
     * <p>A record that a member of a share group skips is gone for the whole group. Such a member therefore gets
     * TOPIC_AUTHORIZATION_FAILED for the partition, and the records stay available to the others.
     *
     * @param record one of these records
     * @throws IllegalArgumentException if the record is not one of these
     */
    void hide(FilteredRecord record);

    /**
     * Like {@link #hide}, but a share group skips the record for good. Use it if the decision is the same for all
     * members of {@link #shareGroup}.
     *
     * @param record one of these records
     * @throws IllegalArgumentException if the record is not one of these
     */
    void hideFromGroup(FilteredRecord record);

    /**
     * Stops the consumer at a record. It gets the records before this one, with the filter's changes, and its position does
     * not move past this one. If no record from the fetch offset on precedes it, the partition is refused as by {@link
     * #refuse}. A share group keeps the records that its member does not get.
     *
     * <p>A record before the fetch offset is only hidden, so a consumer can seek past it. Of several others, the earliest
     * counts: it and all later ones are neither sent nor shown to later filters, whatever else the filter does with them.
     * If the filter then fails, {@code filter_fails} decides, as after {@link #refuse}.
     *
     * @param record one of these records
     * @param error what the consumer gets when it has reached the record
     * @param reason as for {@link #refuse}
     * @throws IllegalArgumentException if the record is not one of these, or the error is NONE
     */
    void refuseFrom(FilteredRecord record, Errors error, String reason);

    /**
     * Stops the consumer at a record as {@link #refuseFrom} does, but without an error. A fetch that gets no record at all then waits until the
     * given time, and at most for its {@code fetch.max.wait.ms}. The node remembers nothing, so the filter decides again at each fetch.
     *
     * @param record one of these records. A record before the fetch offset is only hidden
     * @param until when the filter will let the record pass
     * @throws IllegalArgumentException if the record is not one of these
     */
    void holdFrom(FilteredRecord record, Instant until);

    /**
     * The share group that reads (KIP-932).
     *
     * @return its id; empty for Fetch, which names no group
     */
    Optional<String> shareGroup();
}
