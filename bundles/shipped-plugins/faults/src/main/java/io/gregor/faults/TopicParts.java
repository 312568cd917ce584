package io.gregor.faults;

import io.gregor.rules.Names;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FetchResponse;

/**
 * Finds the topics of a request, and fails some of them while the others go on. A Fetch in a session names its topics only
 * in the response. Immutable.
 */
final class TopicParts {
    private static final Map<ApiKeys, Layout<?, ?>> LAYOUTS = Map.of(
            ApiKeys.PRODUCE,
            new Layout<>(
                    data -> ((ProduceRequestData) data).topicData(),
                    topic -> topic.name(),
                    data -> ((ProduceResponseData) data).responses()),
            ApiKeys.LIST_OFFSETS,
            new Layout<>(
                    data -> ((ListOffsetsRequestData) data).topics(),
                    topic -> topic.name(),
                    data -> ((ListOffsetsResponseData) data).topics()),
            ApiKeys.METADATA,
            new Layout<>(
                    data -> ((MetadataRequestData) data).topics(),
                    topic -> topic.name(),
                    data -> ((MetadataResponseData) data).topics()),
            ApiKeys.OFFSET_COMMIT,
            new Layout<>(
                    data -> ((OffsetCommitRequestData) data).topics(),
                    topic -> topic.name(),
                    data -> ((OffsetCommitResponseData) data).topics()),
            ApiKeys.TXN_OFFSET_COMMIT,
            new Layout<>(
                    data -> ((TxnOffsetCommitRequestData) data).topics(),
                    topic -> topic.name(),
                    data -> ((TxnOffsetCommitResponseData) data).topics()),
            ApiKeys.CREATE_TOPICS,
            new Layout<>(
                    data -> ((CreateTopicsRequestData) data).topics(),
                    topic -> topic.name(),
                    data -> ((CreateTopicsResponseData) data).topics()));

    /** Where an API has the topics of its request, their names, and the topics of its response. */
    private record Layout<Q, R>(
            Function<Message, Collection<Q>> asked,
            Function<Q, String> name,
            Function<Message, Collection<R>> answered) {
        boolean names(AbstractRequest request, Names topics) {
            Collection<Q> all = asked.apply(request.data());
            return all != null && all.stream().anyMatch(topic -> isAmong(topic, topics));
        }

        private boolean isAmong(Q topic, Names topics) {
            return topics.has(Objects.requireNonNullElse(name.apply(topic), ""));
        }

        /** Goes through the bytes, since not every request has a public constructor. */
        AbstractRequest part(AbstractRequest request, Names topics, boolean isInside) {
            Message data = request.data().duplicate();
            asked.apply(data).removeIf(topic -> isAmong(topic, topics) != isInside);
            short version = request.version();
            return AbstractRequest.parseRequest(
                            request.apiKey(), version, MessageUtil.toByteBufferAccessor(data, version))
                    .request;
        }

        /** An element can be in only one of Kafka's collections at a time. */
        void move(AbstractResponse from, AbstractResponse to) {
            Collection<R> source = answered.apply(from.data());
            for (R topic : List.copyOf(source)) {
                source.remove(topic);
                answered.apply(to.data()).add(topic);
            }
        }
    }

    private TopicParts() {}

    static Set<ApiKeys> apis() {
        Set<ApiKeys> all = EnumSet.of(ApiKeys.FETCH);
        all.addAll(LAYOUTS.keySet());
        return all;
    }

    private static Layout<?, ?> layout(ApiKeys api) {
        return Objects.requireNonNull(LAYOUTS.get(api));
    }

    static boolean names(AbstractRequest request, Names topics) {
        return layout(request.apiKey()).names(request, topics);
    }

    static AbstractRequest without(AbstractRequest request, Names topics) {
        return layout(request.apiKey()).part(request, topics, false);
    }

    /** The response for these topics alone. */
    static AbstractResponse refusal(AbstractRequest request, Names topics, ApiException error) {
        return layout(request.apiKey()).part(request, topics, true).getErrorResponse(error);
    }

    /** A copy of the response that also has the topics of the refusal. */
    static AbstractResponse with(AbstractResponse response, AbstractResponse refusal, short version) {
        AbstractResponse copy = AbstractResponse.parseResponse(
                response.apiKey(), MessageUtil.toByteBufferAccessor(response.data(), version), version);
        layout(response.apiKey()).move(refusal, copy);
        return copy;
    }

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
