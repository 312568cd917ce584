package io.gregor.internal.broker;

import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.requests.RequestContext;

/** Creates the internal topics of streams groups (KIP-1071). A service of the broker bundle. Shared: any thread. */
public interface StreamsTopicCreation {
    /**
     * Starts to create topics on behalf of a client. Skips topics whose creation is already in flight.
     *
     * @param topics the topics to create, by name
     * @param keepErrorsMs how long the controller's errors are kept for {@link #errors}, in milliseconds
     */
    void create(Map<String, CreatableTopic> topics, RequestContext client, long keepErrorsMs);

    /** Returns the controller's latest error for each of these topics that {@link #create} failed to create. */
    Map<String, String> errors(Set<String> names);
}
