package io.gregor.dispatch.internal.filter;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.api.FiltersApis;
import io.gregor.api.Request;
import io.gregor.api.RequestFilter;
import io.gregor.dispatch.internal.Frames;
import io.gregor.internal.cluster.Peers;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.MetadataResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClosedTopicsTest {
    private final FilterFixture node = new FilterFixture();

    @AfterEach
    void close() {
        node.filters.registry.close();
    }

    @ParameterizedTest
    @CsvSource({"secret-1, false", "open, true"})
    void onlyARequestThatNamesOneOfTheTopicsIsRefused(String topic, boolean isHandled) {
        add(Filters.onRequest(ClosedTopicsTest::fail));
        node.services.add(request -> node.seen.add("handled"), 0, ApiKeys.DELETE_TOPICS.id);

        node.take(Frames.of(ApiKeys.DELETE_TOPICS, 5, new DeleteTopicsRequestData().setTopicNames(List.of(topic))));

        assertThat(node.seen.contains("handled")).isEqualTo(isHandled);
    }

    @Test
    void groupMayHaveTheNameOfAClosedTopic() {
        add(Filters.onBoth(ClosedTopicsTest::fail, response -> {}));

        node.take(Frames.of(ApiKeys.HEARTBEAT, 4, new HeartbeatRequestData().setGroupId("secret-1")));

        assertThat(node.error()).isEqualTo(Errors.NONE);
    }

    @Test
    void apiOutsideTheTableIsRefusedForAnyTextThatFits() {
        add(Filters.onRequest(ClosedTopicsTest::fail));
        node.services.add(Request::respondNothing, 0, ApiKeys.OFFSET_DELETE.id);

        node.take(Frames.of(ApiKeys.OFFSET_DELETE, 0, new OffsetDeleteRequestData().setGroupId("secret-1")));

        assertThat(node.response(ApiKeys.OFFSET_DELETE, 0).errorCounts()).containsOnlyKeys(Errors.POLICY_VIOLATION);
    }

    @Test
    void unknownIdMayBeOneOfTheTopics() {
        add(Filters.onRequest(ClosedTopicsTest::fail));
        node.services.add(Request::respondNothing, 0, ApiKeys.DELETE_TOPICS.id);

        node.take(Frames.of(
                ApiKeys.DELETE_TOPICS,
                6,
                new DeleteTopicsRequestData()
                        .setTopics(List.of(
                                new DeleteTopicsRequestData.DeleteTopicState().setTopicId(Uuid.randomUuid())))));

        assertThat(node.response(ApiKeys.DELETE_TOPICS, 6).errorCounts()).containsOnlyKeys(Errors.POLICY_VIOLATION);
    }

    @Test
    void requestForAllTopicsDoesNotRevealOne() {
        add(Filters.onBoth(ClosedTopicsTest::fail, response -> {}));
        MetadataResponseData all = new MetadataResponseData();
        all.topics().add(new MetadataResponseTopic().setName("secret-1"));
        node.services.add(request -> request.respond(all), 0, ApiKeys.METADATA.id);

        node.take(Frames.of(ApiKeys.METADATA, 12, new MetadataRequestData().setTopics(null)));

        assertThat(((MetadataResponse) node.response(ApiKeys.METADATA, 12))
                        .data()
                        .topics())
                .isEmpty();
    }

    @Test
    void fetchResponseLosesOnlyThePartitionsOfTheTopics() {
        add(Filters.onBoth(request -> {}, ClosedTopicsTest::fail));
        FetchResponseData data = new FetchResponseData();
        for (String topic : List.of("secret-1", "open")) {
            data.responses()
                    .add(new FetchableTopicResponse()
                            .setTopic(topic)
                            .setPartitions(List.of(FetchResponse.partitionResponse(0, Errors.NONE))));
        }
        node.services.add(request -> request.respond(data), 0, ApiKeys.FETCH.id);

        node.take(Frames.of(ApiKeys.FETCH, 12, new FetchRequestData()));

        assertThat(((FetchResponse) node.response(ApiKeys.FETCH, 12)).data().responses())
                .extracting(topic -> Errors.forCode(topic.partitions().get(0).errorCode()))
                .containsExactly(Errors.NOT_LEADER_OR_FOLLOWER, Errors.NONE);
    }

    @Test
    void allApisLeaveOutTheCallsBetweenNodes() {
        add(Filters.onRequest(request -> {}));

        assertThat(node.filters.registry.chain((short) FilterFixture.NEW_KEY)).isNotNull();
        assertThat(node.filters.registry.chain(Peers.API_KEY)).isNull();
    }

    private void add(RequestFilter filter) {
        node.filters.add(filter, FiltersApis.ALL_APIS, "filter.fails", "closed", "topic", "secret-*");
    }

    private static void fail(Object seen) {
        throw new IllegalStateException("broken");
    }
}
