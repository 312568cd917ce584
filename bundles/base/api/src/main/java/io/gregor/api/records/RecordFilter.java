package io.gregor.api.records;

import org.osgi.annotation.versioning.ConsumerType;

/**
 * Sees the records that clients write to a topic or read from it, one partition at a time. Register it as an OSGi
 * service with the properties of {@link FiltersRecords}.
 *
 * <p>The node calls it after it has authorized the client, and never for a replica's fetch. Written records pass the
 * filters in descending order of {@code service.ranking}, and read records in reverse. A direction whose method is not
 * overridden costs nothing.
 *
 * <p>Request handler threads call both methods, concurrently. A call that has to wait uses {@link
 * FilteredRecords#suspend}. A filter can see the same records more than once, because clients retry, and records that
 * it has passed can still be refused by the log.
 */
@ConsumerType
public interface RecordFilter {

    /**
     * Passes, changes or refuses the records of one partition in a Produce request.
     *
     * @param records one batch, valid during the call
     */
    default void filterWrite(WrittenRecords records) {}

    /**
     * Passes, changes or hides the records of one partition in a Fetch or ShareFetch response.
     *
     * @param records at least one record, valid during the call
     */
    default void filterRead(FetchedRecords records) {}
}
