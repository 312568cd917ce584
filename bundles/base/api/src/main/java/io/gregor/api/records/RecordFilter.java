package io.gregor.api.records;

import org.apache.kafka.common.TopicPartition;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * Sees the records that clients write to a topic or read from it, one partition at a time. Register it as an OSGi
 * service with the properties of {@link FiltersRecords}.
 *
 * <p>The node calls it after it has authorized the client, and never for a replica's fetch. Written records pass the
 * filters in descending order of {@code service.ranking}, and read records in reverse. Equal rankings go by the bundle's
 * symbolic name, and then by the component's name. A direction whose method is not overridden costs nothing.
 *
 * <p>Request handler threads call both methods, concurrently. A call that has to wait uses {@link
 * FilteredRecords#suspend}. A filter can see the same records more than once, because clients retry, and records that
 * it has passed can still be refused by the log; {@link WrittenRecords#outcome} tells.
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
     * Decides on a written batch that is too large to decode, or damaged. The node calls this instead of {@link
     * #filterWrite}. A filter that only observes the topic should pass the batch, and count it.
     *
     * @param batch the partition, client and settings, without any record; valid during the call
     * @param count the number of records that the batch claims to have, 0 or more
     * @return true to leave the batch to the other filters and the log; false to refuse it
     */
    default boolean passesUnread(WrittenRecords batch, int count) {
        return false;
    }

    /**
     * Passes, changes or hides the records of one partition in a Fetch or ShareFetch response.
     *
     * @param records at least one record, valid during the call
     */
    default void filterRead(FetchedRecords records) {}

    /**
     * Decides on a stored batch that is damaged, or has a record above 64 MiB. The node calls this instead of {@link
     * #filterRead}. A filter that only observes the topic should pass the batch, and count it.
     *
     * @param batch the partition, client and settings, without any record; valid during the call
     * @param count the number of records that the batch claims to have, 0 or more
     * @return true to leave the batch to the other filters and the consumer; false to refuse it
     */
    default boolean passesUnread(FetchedRecords batch, int count) {
        return false;
    }

    /**
     * Tells that this broker has begun or ceased to lead a partition of the filter's topics. The calls begin just before the filter sees its first
     * records. They come one at a time, and before the filter sees records under the new leadership.
     *
     * <p>A leadership also ends with its leader epoch, with its topic, and when the topic no longer has this filter. Calls of the other methods that
     * have begun earlier may still be running.
     *
     * @param partition the topic and the partition
     * @param isLeader true at the beginning of a leadership, and false at its end
     */
    default void leadershipChanged(TopicPartition partition, boolean isLeader) {}
}
