package io.gregor.guardrails;

import io.gregor.rules.Words;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterConfigsResponseData;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsResponseData.CreatePartitionsTopicResult;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.message.DeleteTopicsResponseData.DeletableTopicResult;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.AlterConfigsRequest;
import org.apache.kafka.common.requests.AlterConfigsResponse;
import org.apache.kafka.common.requests.CreatePartitionsRequest;
import org.apache.kafka.common.requests.CreatePartitionsResponse;
import org.apache.kafka.common.requests.CreateTopicsRequest;
import org.apache.kafka.common.requests.CreateTopicsResponse;
import org.apache.kafka.common.requests.DeleteTopicsRequest;
import org.apache.kafka.common.requests.DeleteTopicsResponse;
import org.apache.kafka.common.requests.IncrementalAlterConfigsRequest;
import org.apache.kafka.common.requests.IncrementalAlterConfigsResponse;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.ProduceResponse;
import org.jspecify.annotations.Nullable;

/**
 * Finds what a request does to each of its topics, and takes the refused ones out, so that the others go on. Their errors
 * are added to the response later. Owned by the thread of the call.
 */
final class TopicRequests {
    private static final short REFUSED = Errors.POLICY_VIOLATION.code();

    private final Function<Fact, @Nullable String> judge;
    private final List<Consumer<AbstractResponse>> errors = new ArrayList<>();
    private final BitSet refused = new BitSet();

    private interface Answer<T, R> {
        void add(R response, T topic, String reason);
    }

    /** The judge returns the reason of a refusal, or null. */
    TopicRequests(Function<Fact, @Nullable String> judge) {
        this.judge = judge;
    }

    /** The request without its refused topics; null if there are none. */
    @Nullable
    AbstractRequest rest(AbstractRequest request, Predicate<String> exists) {
        return switch (request.apiKey()) {
            case PRODUCE -> produce((ProduceRequest) request);
            case METADATA -> metadata((MetadataRequest) request, exists);
            case CREATE_TOPICS -> create((CreateTopicsRequest) request);
            case CREATE_PARTITIONS -> grow((CreatePartitionsRequest) request);
            case DELETE_TOPICS -> delete((DeleteTopicsRequest) request);
            case ALTER_CONFIGS -> alter((AlterConfigsRequest) request);
            case INCREMENTAL_ALTER_CONFIGS -> alter((IncrementalAlterConfigsRequest) request);
            default -> null;
        };
    }

    void addErrors(AbstractResponse response) {
        errors.forEach(error -> error.accept(response));
    }

    private <T, R> boolean refusesAny(
            Iterable<T> topics, Function<T, List<Fact>> facts, Class<R> type, Answer<T, R> answer) {
        int index = 0;
        for (T topic : topics) {
            List<String> reasons = new ArrayList<>();
            facts.apply(topic)
                    .forEach(fact -> Optional.ofNullable(judge.apply(fact)).ifPresent(reasons::add));
            if (!reasons.isEmpty()) {
                errors.add(response -> answer.add(type.cast(response), topic, String.join("; ", reasons)));
            }
            refused.set(index++, !reasons.isEmpty());
        }
        return !refused.isEmpty();
    }

    private <D> D without(D copy, Function<D, Iterable<?>> topics) {
        Iterator<?> each = topics.apply(copy).iterator();
        for (int index = 0; each.hasNext(); index++) {
            each.next();
            if (refused.get(index)) {
                each.remove();
            }
        }
        return copy;
    }

    private @Nullable AbstractRequest produce(ProduceRequest request) {
        boolean refuses = refusesAny(
                request.data().topicData(),
                topic -> written(topic, request.acks()),
                ProduceResponse.class,
                (response, topic, reason) -> response.data()
                        .responses()
                        .add(new TopicProduceResponse()
                                .setName(topic.name())
                                .setTopicId(topic.topicId())
                                .setPartitionResponses(topic.partitionData().stream()
                                        .map(one -> new PartitionProduceResponse()
                                                .setIndex(one.index())
                                                .setBaseOffset(-1)
                                                .setErrorCode(REFUSED)
                                                .setErrorMessage(reason))
                                        .toList())));
        return refuses
                ? new ProduceRequest(
                        without(request.data().duplicate(), ProduceRequestData::topicData), request.version())
                : null;
    }

    private static List<Fact> written(TopicProduceData topic, short acks) {
        List<Fact> facts = new ArrayList<>();
        if (acks != -1) {
            facts.add(new Fact(Check.ACKS_ALL, topic.name(), 0, "acks=" + acks));
        }
        if (topic.partitionData().stream().anyMatch(one -> isUncompressed(one.records()))) {
            facts.add(new Fact(Check.COMPRESSED, topic.name(), 0, "compression.type=none"));
        }
        return facts;
    }

    /** librdkafka sends a batch uncompressed if that is smaller, as it is for a short one. */
    private static boolean isUncompressed(@Nullable BaseRecords records) {
        try {
            RecordBatch batch =
                    records instanceof MemoryRecords bytes && bytes.sizeInBytes() >= 1_024 ? bytes.firstBatch() : null;
            return batch != null && !batch.isCompressed();
        } catch (RuntimeException refusedByTheHandler) {
            return false;
        }
    }

    /** Clients give up only on this error of Metadata. */
    private @Nullable AbstractRequest metadata(MetadataRequest request, Predicate<String> exists) {
        boolean refuses = request.allowAutoTopicCreation()
                && !request.isAllTopics()
                && refusesAny(
                        request.data().topics(),
                        topic -> topic.name() == null || topic.name().isEmpty() || exists.test(topic.name())
                                ? List.of()
                                : List.of(named(topic.name())),
                        MetadataResponse.class,
                        (response, topic, reason) -> response.data()
                                .topics()
                                .add(new MetadataResponseTopic()
                                        .setName(topic.name())
                                        .setErrorCode(Errors.INVALID_TOPIC_EXCEPTION.code())));
        return refuses
                ? new MetadataRequest(
                        without(request.data().duplicate(), MetadataRequestData::topics), request.version())
                : null;
    }

    private @Nullable AbstractRequest create(CreateTopicsRequest request) {
        boolean refuses = refusesAny(
                request.data().topics(),
                TopicRequests::created,
                CreateTopicsResponse.class,
                (response, topic, reason) -> response.data()
                        .topics()
                        .add(new CreatableTopicResult()
                                .setName(topic.name())
                                .setErrorCode(REFUSED)
                                .setErrorMessage(reason)));
        return refuses
                ? new CreateTopicsRequest(
                        without(request.data().duplicate(), CreateTopicsRequestData::topics), request.version())
                : null;
    }

    private static List<Fact> created(CreatableTopic topic) {
        List<Fact> facts = new ArrayList<>(List.of(named(topic.name())));
        facts.addAll(counted(
                Check.PARTITIONS,
                topic.name(),
                topic.assignments().isEmpty()
                        ? topic.numPartitions()
                        : topic.assignments().size()));
        facts.addAll(counted(
                Check.REPLICAS,
                topic.name(),
                topic.assignments().stream()
                        .mapToInt(one -> one.brokerIds().size())
                        .min()
                        .orElse(topic.replicationFactor())));
        topic.configs().forEach(one -> retained(ConfigResource.Type.TOPIC.id(), topic.name(), one.name(), one.value())
                .forEach(facts::add));
        return facts;
    }

    private @Nullable AbstractRequest grow(CreatePartitionsRequest request) {
        boolean refuses = refusesAny(
                request.data().topics(),
                topic -> counted(Check.PARTITIONS, topic.name(), topic.count()),
                CreatePartitionsResponse.class,
                (response, topic, reason) -> response.data()
                        .setResults(plus(
                                response.data().results(),
                                new CreatePartitionsTopicResult()
                                        .setName(topic.name())
                                        .setErrorCode(REFUSED)
                                        .setErrorMessage(reason))));
        return refuses
                ? new CreatePartitionsRequest.Builder(
                                without(request.data().duplicate(), CreatePartitionsRequestData::topics))
                        .build(request.version())
                : null;
    }

    /** Nothing is authorized yet, so the response to an id does not tell its name. */
    private @Nullable AbstractRequest delete(DeleteTopicsRequest request) {
        boolean refuses = refusesAny(
                request.topics(),
                topic -> List.of(new Fact(Check.NO_DELETE, Objects.toString(topic.name(), ""), 0, "a deletion")),
                DeleteTopicsResponse.class,
                (response, topic, reason) -> response.data()
                        .responses()
                        .add(new DeletableTopicResult()
                                .setName(topic.topicId().equals(Uuid.ZERO_UUID) ? topic.name() : null)
                                .setTopicId(topic.topicId())
                                .setErrorCode(REFUSED)
                                .setErrorMessage(reason)));
        return refuses
                ? new DeleteTopicsRequest.Builder(without(
                                request.data().duplicate(),
                                data -> data.topics().isEmpty() ? data.topicNames() : data.topics()))
                        .build(request.version())
                : null;
    }

    private @Nullable AbstractRequest alter(AlterConfigsRequest request) {
        boolean refuses = refusesAny(
                request.data().resources(),
                topic -> topic.configs().stream()
                        .flatMap(one -> retained(topic.resourceType(), topic.resourceName(), one.name(), one.value()))
                        .toList(),
                AlterConfigsResponse.class,
                (response, topic, reason) -> response.data()
                        .setResponses(plus(
                                response.data().responses(),
                                new AlterConfigsResponseData.AlterConfigsResourceResponse()
                                        .setResourceType(topic.resourceType())
                                        .setResourceName(topic.resourceName())
                                        .setErrorCode(REFUSED)
                                        .setErrorMessage(reason))));
        return refuses
                ? new AlterConfigsRequest(
                        without(request.data().duplicate(), AlterConfigsRequestData::resources), request.version())
                : null;
    }

    private @Nullable AbstractRequest alter(IncrementalAlterConfigsRequest request) {
        boolean refuses = refusesAny(
                request.data().resources(),
                topic -> topic.configs().stream()
                        .filter(one -> one.configOperation() == OpType.SET.id())
                        .flatMap(one -> retained(topic.resourceType(), topic.resourceName(), one.name(), one.value()))
                        .toList(),
                IncrementalAlterConfigsResponse.class,
                (response, topic, reason) -> response.data()
                        .setResponses(plus(
                                response.data().responses(),
                                new IncrementalAlterConfigsResponseData.AlterConfigsResourceResponse()
                                        .setResourceType(topic.resourceType())
                                        .setResourceName(topic.resourceName())
                                        .setErrorCode(REFUSED)
                                        .setErrorMessage(reason))));
        return refuses
                ? new IncrementalAlterConfigsRequest(
                        without(request.data().duplicate(), IncrementalAlterConfigsRequestData::resources),
                        request.version())
                : null;
    }

    /** A handler's list may be immutable. */
    private static <T> List<T> plus(List<T> some, T more) {
        List<T> all = some instanceof ArrayList ? some : new ArrayList<>(some);
        all.add(more);
        return all;
    }

    private static Fact named(String topic) {
        return new Fact(Check.NAME, topic, 0, "this name");
    }

    /** The cluster's default, -1, is the operator's own choice. */
    private static List<Fact> counted(Check check, String topic, int count) {
        return count < 0 ? List.of() : List.of(new Fact(check, topic, count, Words.of(check) + "=" + count));
    }

    private static Stream<Fact> retained(byte resourceType, String topic, String key, @Nullable String value) {
        if (resourceType != ConfigResource.Type.TOPIC.id()
                || !key.equals(TopicConfig.RETENTION_MS_CONFIG)
                || value == null) {
            return Stream.empty();
        }
        try {
            long ms = Long.parseLong(value.trim());
            return Stream.of(new Fact(Check.RETENTION, topic, ms < 0 ? Long.MAX_VALUE : ms, key + "=" + ms));
        } catch (NumberFormatException refusedByTheController) {
            return Stream.empty();
        }
    }
}
