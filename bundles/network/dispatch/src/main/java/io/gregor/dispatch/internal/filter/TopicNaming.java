package io.gregor.dispatch.internal.filter;

import io.gregor.api.TopicNames;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.DeleteTopicsRequest;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.OffsetCommitRequest;
import org.apache.kafka.common.requests.OffsetCommitResponse;
import org.apache.kafka.common.requests.OffsetFetchRequest;
import org.apache.kafka.common.requests.OffsetFetchResponse;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.ProduceResponse;
import org.apache.kafka.common.requests.TxnOffsetCommitRequest;
import org.apache.kafka.common.requests.TxnOffsetCommitResponse;
import org.jspecify.annotations.Nullable;

/**
 * Fills in the topic names of one body whose version carries topic ids (KIP-516), when a filter reads it. Owned by the
 * thread of the filter's call.
 *
 * <p>Most of these versions do not serialize the name, so it is set in place. Metadata and DeleteTopics do, and an
 * error response would repeat it to a client that may not know it. A filter gets a copy of those requests.
 */
final class TopicNaming {
    private static final short PRODUCE_TOPIC_IDS = 13;
    private static final short METADATA_TOPIC_IDS = 12;

    private final TopicNames names;
    private final Set<Uuid> unknown = new HashSet<>();

    TopicNaming(TopicNames names) {
        this.names = names;
    }

    /** The ids without a name whose topics the request would change or read records from. */
    Set<Uuid> unknown() {
        return unknown;
    }

    /** Returns the request with names. The name of an unknown id is empty. */
    AbstractRequest named(AbstractRequest request) {
        if (request instanceof ProduceRequest produce && request.version() >= PRODUCE_TOPIC_IDS) {
            rekey(produce.data().topicData(), topic -> topic.setName(required(topic.topicId(), topic.name())));
        } else if (request instanceof FetchRequest fetch) {
            fetch.data().topics().forEach(topic -> topic.setTopic(required(topic.topicId(), topic.topic())));
            fetch.data().forgottenTopicsData().forEach(topic -> topic.setTopic(name(topic.topicId(), topic.topic())));
        } else if (request instanceof OffsetCommitRequest commit) {
            commit.data().topics().forEach(topic -> topic.setName(required(topic.topicId(), topic.name())));
        } else if (request instanceof TxnOffsetCommitRequest commit) {
            commit.data().topics().forEach(topic -> topic.setName(required(topic.topicId(), topic.name())));
        } else if (request instanceof OffsetFetchRequest offsets) {
            offsets.data().groups().stream()
                    .filter(group -> group.topics() != null)
                    .flatMap(group -> group.topics().stream())
                    .forEach(topic -> topic.setName(name(topic.topicId(), topic.name())));
        } else if (request instanceof DeleteTopicsRequest delete
                && !namelessIds(delete).isEmpty()) {
            DeleteTopicsRequestData copy = delete.data().duplicate();
            copy.topics().forEach(topic -> topic.setName(required(topic.topicId(), topic.name())));
            return new DeleteTopicsRequest.Builder(copy).build(request.version());
        } else if (request instanceof MetadataRequest metadata && hasIds(metadata)) {
            MetadataRequestData copy = metadata.data().duplicate();
            copy.topics().forEach(topic -> topic.setName(name(topic.topicId(), topic.name())));
            return new MetadataRequest(copy, request.version());
        }
        return request;
    }

    /** Returns the same response, with names. */
    AbstractResponse named(AbstractResponse response) {
        if (response instanceof ProduceResponse produce
                && produce.data().responses().stream()
                        .anyMatch(topic -> topic.name().isEmpty())) {
            rekey(produce.data().responses(), topic -> topic.setName(kept(topic.topicId(), topic.name())));
        } else if (response instanceof FetchResponse fetch) {
            fetch.data().responses().forEach(topic -> topic.setTopic(kept(topic.topicId(), topic.topic())));
        } else if (response instanceof OffsetCommitResponse commit) {
            commit.data().topics().forEach(topic -> topic.setName(kept(topic.topicId(), topic.name())));
        } else if (response instanceof TxnOffsetCommitResponse commit) {
            commit.data().topics().forEach(topic -> topic.setName(kept(topic.topicId(), topic.name())));
        } else if (response instanceof OffsetFetchResponse offsets) {
            offsets.data().groups().stream()
                    .flatMap(group -> group.topics().stream())
                    .forEach(topic -> topic.setName(kept(topic.topicId(), topic.name())));
        }
        return response;
    }

    /** Removes the added names from a filter's replacement, where they would be serialized. */
    static AbstractRequest unnamed(AbstractRequest replacement, AbstractRequest original) {
        if (replacement instanceof DeleteTopicsRequest delete && original instanceof DeleteTopicsRequest sent) {
            Set<Uuid> ids = namelessIds(sent);
            DeleteTopicsRequestData copy = delete.data().duplicate();
            copy.topics().stream()
                    .filter(topic -> ids.contains(topic.topicId()))
                    .forEach(topic -> topic.setName(null));
            return ids.isEmpty() ? replacement : new DeleteTopicsRequest.Builder(copy).build(replacement.version());
        }
        if (replacement instanceof MetadataRequest metadata && hasIds(metadata)) {
            MetadataRequestData copy = metadata.data().duplicate();
            copy.topics().stream().filter(topic -> isId(topic.topicId())).forEach(topic -> topic.setName(null));
            return new MetadataRequest(copy, replacement.version());
        }
        return replacement;
    }

    private String required(Uuid id, @Nullable String given) {
        String name = name(id, given);
        if (name.isEmpty() && isId(id)) {
            unknown.add(id);
        }
        return name;
    }

    /** In a response of an older version, the name that a filter has set is what the client gets. */
    private String kept(Uuid id, @Nullable String given) {
        return given == null || given.isEmpty() ? name(id, given) : given;
    }

    private String name(Uuid id, @Nullable String given) {
        String fallback = Objects.requireNonNullElse(given, "");
        return isId(id) ? names.name(id).orElse(fallback) : fallback;
    }

    private static boolean isId(Uuid id) {
        return !Uuid.ZERO_UUID.equals(id);
    }

    private static boolean hasIds(MetadataRequest request) {
        return request.version() >= METADATA_TOPIC_IDS
                && request.topicIds().stream().anyMatch(TopicNaming::isId);
    }

    private static Set<Uuid> namelessIds(DeleteTopicsRequest request) {
        return request.data().topics().stream()
                .filter(topic -> topic.name() == null)
                .map(DeleteTopicState::topicId)
                .filter(TopicNaming::isId)
                .collect(Collectors.toSet());
    }

    /** The name is part of the hash key of a Produce topic, so each topic leaves its collection while it changes. */
    private static <T> void rekey(Collection<T> topics, Consumer<T> change) {
        List<T> all = List.copyOf(topics);
        all.forEach(topics::remove);
        all.forEach(change);
        topics.addAll(all);
    }
}
