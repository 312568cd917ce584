package io.gregor.api;

import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.osgi.annotation.versioning.ProviderType;

/**
 * Resolves topic ids to names, for requests that carry only ids, such as Produce and Fetch from version 13 (KIP-516).
 * This OSGi service is registered before plugins start.
 */
@ProviderType
public interface TopicNames {
    /**
     * Looks up a topic's name in this node's current metadata image. The name of an id never changes while the topic
     * exists. Any thread may call it. Does not block.
     *
     * @param topicId the id, as in a request
     * @return the name; empty if the topic does not exist, its metadata has not reached this node yet, or this node is
     *     not a broker. Respond with UNKNOWN_TOPIC_ID then, so that the client refreshes its metadata and retries
     */
    Optional<String> name(Uuid topicId);
}
