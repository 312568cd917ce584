package io.gregor.dispatch.internal.filter;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.api.FilteredRequest;
import io.gregor.api.FilteredResponse;
import io.gregor.api.RequestFilter;
import io.gregor.dispatch.internal.Frames;
import io.gregor.internal.metadata.ServedMetadata;
import io.gregor.testing.Fake;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchRequestData.ForgottenTopic;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.metadata.MetadataCache;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class FiltersSeeTopicNamesTest {
    private static final Uuid ORDERS = new Uuid(7, 7);
    private static final Uuid UNKNOWN = new Uuid(8, 8);

    private final FilterFixture node = new FilterFixture();
    private final List<AbstractRequest> requests = new ArrayList<>();
    private final List<AbstractResponse> responses = new ArrayList<>();
    private final List<AbstractRequest> handled = new ArrayList<>();
    private int lookups;

    @BeforeEach
    void knowOneTopic() {
        MetadataCache cache = Fake.of(MetadataCache.class, (proxy, method, arguments) -> {
            lookups++;
            return Optional.of("orders").filter(name -> arguments[0].equals(ORDERS));
        });
        node.filters.registry.topics().bind(Fake.of(ServedMetadata.class, Map.of("cache", cache)));
    }

    @AfterEach
    void close() {
        node.filters.registry.close();
    }

    static List<ApiMessage> byId() {
        return List.of(
                produce(ORDERS),
                fetch(ORDERS),
                delete(ORDERS),
                new FetchRequestData()
                        .setForgottenTopicsData(List.of(
                                new ForgottenTopic().setTopicId(ORDERS), new ForgottenTopic().setTopicId(UNKNOWN))),
                new MetadataRequestData()
                        .setTopics(List.of(
                                new MetadataRequestTopic().setTopicId(ORDERS).setName("decoy"))),
                new OffsetCommitRequestData().setTopics(List.of(new OffsetCommitRequestTopic().setTopicId(ORDERS))),
                new TxnOffsetCommitRequestData()
                        .setTopics(List.of(new TxnOffsetCommitRequestTopic().setTopicId(ORDERS))),
                new OffsetFetchRequestData()
                        .setGroups(List.of(
                                new OffsetFetchRequestGroup().setTopics(null),
                                new OffsetFetchRequestGroup()
                                        .setTopics(List.of(new OffsetFetchRequestTopics().setTopicId(ORDERS))))));
    }

    @ParameterizedTest
    @MethodSource("byId")
    void theFilterSeesTheNameAndTheWireDoesNot(ApiMessage body) {
        AbstractResponse response = filtered(body, "closed");

        assertThat(requests.get(0).data().toString()).contains("'orders'");
        assertThat(StandardCharsets.ISO_8859_1
                        .decode(handled.get(0).serialize().buffer())
                        .toString())
                .doesNotContain("orders");
        assertThat(response.data().toString()).doesNotContain("orders");
    }

    @Test
    void produceKeepsItsOrderAndFindsTopicsByName() {
        filtered(produce(ORDERS, UNKNOWN, ORDERS), "open");

        ProduceRequestData seen = (ProduceRequestData) requests.get(0).data();
        assertThat(seen.topicData()).extracting(TopicProduceData::name).containsExactly("orders", "", "orders");
        assertThat(seen.topicData().find("orders", ORDERS)).isNotNull();
        assertThat(handled).hasSize(1);
    }

    @Test
    void anUnknownIdDoesNotPassAFilterThatFailsClosed() {
        assertThat(filtered(produce(UNKNOWN), "closed").errorCounts()).containsOnlyKeys(Errors.UNKNOWN_TOPIC_ID);
        assertThat(filtered(delete(ORDERS, UNKNOWN), "closed").errorCounts())
                .containsOnlyKeys(Errors.POLICY_VIOLATION, Errors.UNKNOWN_TOPIC_ID);
        assertThat(handled).isEmpty();
    }

    @Test
    void aRefusedFetchHasTheErrorInItsPartitionsAndNamesForFilters() {
        AbstractResponse response = filtered(fetch(ORDERS, UNKNOWN), "closed");

        assertThat(response.errorCounts()).isEqualTo(Map.of(Errors.NONE, 1, Errors.UNKNOWN_TOPIC_ID, 2));
        assertThat(responses.get(0).data().toString()).contains("'orders'");
        assertThat(handled).isEmpty();
    }

    @Test
    void theMetadataLogHasItsName() {
        filtered(fetch(Uuid.METADATA_TOPIC_ID), "closed");

        assertThat(handled.get(0).data().toString()).contains("'__cluster_metadata'");
    }

    @Test
    void noNameIsLookedUpUnlessAFilterReadsTheBody() {
        send(produce(ORDERS));
        node.filters.add(
                new RequestFilter() {
                    @Override
                    public void filterRequest(FilteredRequest request) {
                        request.attach(request.sizeBytes());
                    }
                },
                ApiKeys.FETCH.id);
        send(fetch(ORDERS));

        assertThat(lookups).isZero();
    }

    private AbstractResponse filtered(ApiMessage body, String fails) {
        RequestFilter filter = new RequestFilter() {
            @Override
            public void filterRequest(FilteredRequest request) {
                requests.add(request.body(AbstractRequest.class));
                request.replaceBody(request.body(AbstractRequest.class));
            }

            @Override
            public void filterResponse(FilteredResponse response) {
                responses.add(response.body(AbstractResponse.class));
            }
        };
        node.filters.add(filter, body.apiKey(), "filter.fails", fails);
        return send(body);
    }

    private AbstractResponse send(ApiMessage body) {
        ApiKeys api = ApiKeys.forId(body.apiKey());
        node.services.add(
                request -> {
                    handled.add(request.body(AbstractRequest.class));
                    request.respondError(Errors.REQUEST_TIMED_OUT.exception());
                },
                0,
                api.id);
        node.take(Frames.of(api, api.latestVersion(), body));
        return node.response(api, api.latestVersion());
    }

    private static ProduceRequestData produce(Uuid... ids) {
        ProduceRequestData data = new ProduceRequestData().setAcks((short) 1);
        for (Uuid id : ids) {
            data.topicData()
                    .add(new TopicProduceData()
                            .setTopicId(id)
                            .setPartitionData(List.of(new PartitionProduceData().setRecords(MemoryRecords.EMPTY))));
        }
        return data;
    }

    private static FetchRequestData fetch(Uuid... ids) {
        return new FetchRequestData()
                .setTopics(Stream.of(ids)
                        .map(id -> new FetchTopic().setTopicId(id).setPartitions(List.of(new FetchPartition())))
                        .toList());
    }

    private static DeleteTopicsRequestData delete(Uuid... ids) {
        return new DeleteTopicsRequestData()
                .setTopics(Stream.of(ids)
                        .map(id -> new DeleteTopicState().setTopicId(id))
                        .toList());
    }
}
