package io.gregor.shared.journal;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.DeleteTopicsResponseData.DeletableTopicResult;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.TopicImage;

/** Finds the topics that a request has created, grown or deleted. Immutable. */
record ChangedTopics(MetadataImage before) {
    List<MadeChange> of(AbstractRequest request, AbstractResponse response) {
        if (request.data() instanceof CreateTopicsRequestData asked && !asked.validateOnly()) {
            return ((CreateTopicsResponseData) response.data())
                    .topics().stream()
                            .filter(result -> result.errorCode() == Errors.NONE.code())
                            .map(result -> new MadeChange(
                                    result.name(), Map.of(), Map.of("new-topic/" + result.name(), "created")))
                            .toList();
        }
        if (request.data() instanceof CreatePartitionsRequestData asked && !asked.validateOnly()) {
            Map<String, Integer> counts = new HashMap<>();
            asked.topics().forEach(topic -> counts.put(topic.name(), topic.count()));
            return ((CreatePartitionsResponseData) response.data())
                    .results().stream()
                            .filter(result -> result.errorCode() == Errors.NONE.code())
                            .map(result -> grown(result.name(), String.valueOf(counts.get(result.name()))))
                            .toList();
        }
        if (response.data() instanceof DeleteTopicsResponseData results) {
            return results.responses().stream()
                    .filter(result -> result.errorCode() == Errors.NONE.code())
                    .map(this::deleted)
                    .toList();
        }
        return List.of();
    }

    private MadeChange grown(String name, String count) {
        String subject = "partitions/" + name;
        TopicImage topic = before.topics().getTopic(name);
        return new MadeChange(
                name,
                topic == null
                        ? Map.of()
                        : Map.of(subject, Integer.toString(topic.partitions().size())),
                Map.of(subject, count));
    }

    /** Old versions of the response have no id, and new ones need not have a name. */
    private MadeChange deleted(DeletableTopicResult result) {
        TopicImage topic = result.topicId().equals(Uuid.ZERO_UUID)
                ? before.topics().getTopic(result.name())
                : before.topics().getTopic(result.topicId());
        if (topic != null) {
            return deleted(
                    topic.name(),
                    "id=" + topic.id() + " partitions=" + topic.partitions().size());
        }
        return deleted(result.name() == null ? result.topicId().toString() : result.name(), "id=" + result.topicId());
    }

    private static MadeChange deleted(String name, String content) {
        return new MadeChange(name, Map.of("deleted-topic/" + name, content), Map.of());
    }
}
