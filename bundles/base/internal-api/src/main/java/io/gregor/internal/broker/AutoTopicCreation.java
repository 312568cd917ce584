package io.gregor.internal.broker;

import java.util.List;
import java.util.Set;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.requests.RequestContext;
import org.jspecify.annotations.Nullable;

/** Auto-creates topics that are requested but do not exist. A service of the broker bundle. Shared: any thread. */
public interface AutoTopicCreation {
    /**
     * Starts to create topics on behalf of a client, and returns what the client's response says in the meantime.
     *
     * @param names topics that are not in the metadata
     * @param client null when the broker itself needs the topics (internal topics)
     * @return one entry per topic, with its error
     */
    List<MetadataResponseTopic> create(Set<String> names, @Nullable RequestContext client);
}
