package io.gregor.api.records;

import java.util.Optional;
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
     * The share group that reads (KIP-932).
     *
     * @return its id; empty for Fetch, which names no group
     */
    Optional<String> shareGroup();
}
