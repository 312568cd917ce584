package io.gregor.faults;

import io.gregor.rules.Names;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchResponse;

/** Finds and fails topics in the response to a Fetch, because a request in a session does not name them. Immutable. */
final class FetchedTopics {
    private FetchedTopics() {}

    static boolean hasRecords(FetchResponse response, Names topics) {
        return response.data().responses().stream()
                .filter(topic -> topics.has(topic.topic()))
                .flatMap(topic -> topic.partitions().stream())
                .anyMatch(partition -> FetchResponse.recordsSize(partition) > 0);
    }

    /** A copy of the response with the error in place of these topics' records. */
    static FetchResponse failed(FetchResponse response, Names topics, Errors error) {
        FetchResponseData copy = new FetchResponseData()
                .setSessionId(response.sessionId())
                .setThrottleTimeMs(response.throttleTimeMs())
                .setNodeEndpoints(response.data().nodeEndpoints());
        for (FetchableTopicResponse topic : response.data().responses()) {
            copy.responses().add(topics.has(topic.topic()) ? failed(topic, error) : topic);
        }
        return FetchResponse.of(copy);
    }

    private static FetchableTopicResponse failed(FetchableTopicResponse topic, Errors error) {
        FetchableTopicResponse copy =
                new FetchableTopicResponse().setTopic(topic.topic()).setTopicId(topic.topicId());
        topic.partitions()
                .forEach(one -> copy.partitions().add(FetchResponse.partitionResponse(one.partitionIndex(), error)));
        return copy;
    }
}
