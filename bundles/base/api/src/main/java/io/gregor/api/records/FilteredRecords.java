package io.gregor.api.records;

import io.gregor.api.Suspendable;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.RequestContext;
import org.osgi.annotation.versioning.ProviderType;

/**
 * The records of one partition as a {@link RecordFilter} sees them, in order and with the changes of earlier filters.
 * Owned by the thread of the call. Changes take effect when the filter has returned, and not at all if it throws.
 */
@ProviderType
public interface FilteredRecords extends Iterable<FilteredRecord>, Suspendable {

    /**
     * The topic and the partition.
     *
     * @return the topic's name, also if the client sent an id
     */
    TopicPartition partition();

    /**
     * The client's principal, id, software, address and listener.
     *
     * @return the context, immutable
     */
    RequestContext context();

    /**
     * The topic's settings. If the filter implements {@link io.gregor.api.TopicSettings}, its keys have their types and
     * defaults. {@code originals()} has the texts that are set on the topic, for Kafka's keys and the filter's own.
     *
     * @return the same object until the settings change, so what is derived from it can be cached by its identity
     */
    AbstractConfig settings();

    /**
     * Refuses the whole partition. The request's other partitions go on.
     *
     * @param error not {@code NONE}; such as {@code POLICY_VIOLATION} on write, or {@code TOPIC_AUTHORIZATION_FAILED}
     * @param reason sent to the client, up to 1,000 characters; Fetch has no field for it
     * @throws IllegalArgumentException if the error is {@code NONE}
     */
    void refuse(Errors error, String reason);
}
