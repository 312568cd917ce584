package io.gregor.handlers.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.internal.broker.AutoTopicCreation;
import io.gregor.testing.FakeAuthorization;
import io.gregor.testing.FakeNodeConfig;
import io.gregor.testing.FakeRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.image.MetadataImage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MetadataHandlerTest {
    private static final Uuid OTHER_ID = Uuid.fromString("AAAAAAAAAAAAAAAAAAAAAg");
    private static final int OMITTED = Integer.MIN_VALUE;

    private final MetadataImage image = Images.of(
            1,
            Images.broker(1, false),
            Images.broker(2, true),
            Images.topic("t", Images.TOPIC_ID),
            Images.partition(Images.TOPIC_ID, 1),
            Images.topic("other", OTHER_ID),
            Images.partition(OTHER_ID, 1));
    private final FakeMetadata metadata = new FakeMetadata().serve(image);
    private final FakeAuthorization authorization = new FakeAuthorization();
    private final List<Set<String>> created = new ArrayList<>();
    private final MetadataHandler handler = handler("true");

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 5, 7, 8, 9, 10, 11, 12, 13})
    void topicIsReportedWithItsLeaderInEveryVersion(int version) {
        MetadataResponseData response = ask(version, named("t"));
        assertThat(response.brokers()).extracting(MetadataResponseBroker::host).containsExactly("host1");
        MetadataResponseTopic topic = theOnly(response);
        assertThat(topic.name()).isEqualTo("t");
        assertThat(topic.errorCode()).isZero();
        assertThat(topic.partitions()).hasSize(1);
        assertThat(topic.partitions().get(0).leaderId()).isEqualTo(1);
        if (version >= 2) {
            assertThat(response.clusterId()).isEqualTo("cluster");
        }
        if (version >= 1) {
            assertThat(response.controllerId()).isEqualTo(1);
        }
    }

    @Test
    void allTopicsAreReportedForNullAndInVersionZeroForAnEmptyList() {
        assertThat(ask(12, new MetadataRequestData().setTopics(null)).topics()).hasSize(2);
        assertThat(ask(0, new MetadataRequestData()).topics()).hasSize(2);
        assertThat(ask(1, new MetadataRequestData()).topics()).isEmpty();
    }

    @Test
    void aBrokerInControlledShutdownIsListedOnlyWhileItLeadsOrIsTheLast() {
        MetadataImage leaving = Images.with(image, 2, Images.broker(1, false).setInControlledShutdown(true));
        metadata.serve(leaving);
        assertThat(ask(12, new MetadataRequestData()).brokers())
                .extracting(MetadataResponseBroker::nodeId)
                .containsExactly(1);

        metadata.serve(Images.with(leaving, 3, Images.broker(2, false), Images.partition(OTHER_ID, 2)));

        assertThat(ask(12, named("t")).brokers()).hasSize(2);
        assertThat(ask(12, named("other")).brokers())
                .extracting(MetadataResponseBroker::nodeId)
                .containsExactly(2);
        assertThat(ask(12, named("other")).controllerId()).isEqualTo(2);
    }

    @Test
    void topicsAreFoundById() {
        MetadataRequestData body = new MetadataRequestData();
        body.topics().add(new MetadataRequestTopic().setName(null).setTopicId(Images.TOPIC_ID));
        body.topics().add(new MetadataRequestTopic().setName(null).setTopicId(Uuid.ONE_UUID));
        List<MetadataResponseTopic> topics = List.copyOf(ask(12, body).topics());
        assertThat(topics).hasSize(2);
        assertThat(topics)
                .anySatisfy(topic -> assertThat(topic.name()).isEqualTo("t"))
                .anySatisfy(topic -> {
                    assertThat(topic.topicId()).isEqualTo(Uuid.ONE_UUID);
                    assertThat(topic.errorCode()).isEqualTo(Errors.UNKNOWN_TOPIC_ID.code());
                });
    }

    @Test
    void idsAndMissingNamesAreRefusedBeforeVersionTwelve() {
        MetadataRequestData byId = new MetadataRequestData();
        byId.topics().add(new MetadataRequestTopic().setName("t").setTopicId(Images.TOPIC_ID));
        assertThatThrownBy(() -> ask(10, byId)).isInstanceOf(InvalidRequestException.class);
        MetadataRequestData unnamed = new MetadataRequestData();
        unnamed.topics().add(new MetadataRequestTopic().setName(null));
        assertThatThrownBy(() -> ask(11, unnamed)).isInstanceOf(InvalidRequestException.class);
    }

    @Test
    void missingTopicIsCreatedIfConfigurationAndClientWantIt() {
        assertThat(theOnly(ask(12, named("new"))).errorCode()).isEqualTo(Errors.LEADER_NOT_AVAILABLE.code());
        assertThat(created).isEqualTo(List.of(Set.of("new")));

        assertThat(theOnly(ask(12, named("new").setAllowAutoTopicCreation(false)))
                        .errorCode())
                .isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION.code());
        MetadataHandler never = handler("false");
        FakeRequest request = FakeRequest.parsed(ApiKeys.METADATA, 12, named("bad name!"));
        never.handle(request);
        assertThat(theOnly(request.answer(MetadataResponse.class).data()).errorCode())
                .isEqualTo(Errors.INVALID_TOPIC_EXCEPTION.code());
        assertThat(created).hasSize(1);
    }

    @Test
    void errorOfAnUnknownListenerDependsOnTheVersion() {
        FakeRequest before = FakeRequest.parsed(ApiKeys.METADATA, 5, "OTHER", named("t"));
        handler.handle(before);
        assertThat(theOnly(before.answer(MetadataResponse.class).data())
                        .partitions()
                        .get(0)
                        .errorCode())
                .isEqualTo(Errors.LEADER_NOT_AVAILABLE.code());
        FakeRequest after = FakeRequest.parsed(ApiKeys.METADATA, 6, "OTHER", named("t"));
        handler.handle(after);
        assertThat(theOnly(after.answer(MetadataResponse.class).data())
                        .partitions()
                        .get(0)
                        .errorCode())
                .isEqualTo(Errors.LISTENER_NOT_FOUND.code());
    }

    @Test
    void responseIsCachedPerRequestUntilTheImageChanges() {
        Object first = rawResponse(12, named("t"));
        assertThat(rawResponse(12, named("t"))).isSameAs(first);
        assertThat(rawResponse(11, named("t"))).isNotSameAs(first);
        assertThat(rawResponse(12, named("other"))).isNotSameAs(first);
        FakeRequest elsewhere = FakeRequest.parsed(ApiKeys.METADATA, 12, "OTHER", named("t"));
        handler.handle(elsewhere);
        assertThat(elsewhere.answer()).isNotSameAs(first);

        metadata.serve(Images.with(image, 2, Images.broker(3, false)));
        assertThat(rawResponse(12, named("t"))).isNotSameAs(first);
        assertThat(ask(12, named("t")).brokers()).hasSize(2);
    }

    @Test
    void responseWithAMissingTopicIsNotCached() {
        ask(12, named("new"));
        ask(12, named("new"));
        assertThat(created).hasSize(2);
    }

    @Test
    void responseIsNotCachedWhereAnAuthorizerDecides() {
        authorization.deny("DESCRIBE TOPIC t");
        assertThat(rawResponse(12, named("other"))).isNotSameAs(rawResponse(12, named("other")));
    }

    @Test
    void forbiddenTopicIsReportedWithoutItsIdAndHiddenAmongAll() {
        authorization.deny("DESCRIBE TOPIC t");
        MetadataResponseTopic topic = theOnly(ask(12, named("t")));
        assertThat(topic.errorCode()).isEqualTo(Errors.TOPIC_AUTHORIZATION_FAILED.code());
        assertThat(topic.topicId()).isEqualTo(Uuid.ZERO_UUID);
        assertThat(ask(12, new MetadataRequestData().setTopics(null)).topics())
                .extracting(MetadataResponseTopic::name)
                .containsExactly("other");

        MetadataRequestData byId = new MetadataRequestData();
        byId.topics().add(new MetadataRequestTopic().setName(null).setTopicId(Images.TOPIC_ID));
        MetadataResponseTopic found = theOnly(ask(12, byId));
        assertThat(found.name()).isNull();
        assertThat(found.topicId()).isEqualTo(Images.TOPIC_ID);
        assertThat(found.errorCode()).isEqualTo(Errors.TOPIC_AUTHORIZATION_FAILED.code());
    }

    @Test
    void topicThatMayNotBeCreatedIsForbidden() {
        authorization.deny("CREATE CLUSTER kafka-cluster").deny("CREATE TOPIC new");
        assertThat(theOnly(ask(12, named("new"))).errorCode()).isEqualTo(Errors.TOPIC_AUTHORIZATION_FAILED.code());
        assertThat(created).isEmpty();
        assertThat(theOnly(ask(12, named("allowed"))).errorCode()).isEqualTo(Errors.LEADER_NOT_AVAILABLE.code());
    }

    @Test
    void authorizedOperationsAreReportedOnRequest() {
        MetadataRequestData body =
                named("t").setIncludeTopicAuthorizedOperations(true).setIncludeClusterAuthorizedOperations(true);
        assertThat(theOnly(ask(10, body)).topicAuthorizedOperations()).isEqualTo(FakeAuthorization.OPERATIONS);
        assertThat(ask(10, body).clusterAuthorizedOperations()).isEqualTo(FakeAuthorization.OPERATIONS);
        MetadataResponseData plain = ask(10, named("t"));
        assertThat(theOnly(plain).topicAuthorizedOperations()).isEqualTo(OMITTED);
        assertThat(plain.clusterAuthorizedOperations()).isEqualTo(OMITTED);
    }

    @Test
    void cachedResponseSendsAdminClientsToTheBrokerThatResponds() {
        for (int offset = 2; offset < 22; offset++) {
            metadata.serve(Images.with(image, offset, Images.broker(3, false), Images.broker(4, false)));

            assertThat(ask(12, named("t")).controllerId()).isEqualTo(1);
        }
    }

    @Test
    void replicaOnAFencedBrokerIsOffline() {
        metadata.serve(Images.with(image, 2, Images.leaderless(Images.TOPIC_ID)));

        assertThat(theOnly(ask(12, named("t"))).partitions()).singleElement().satisfies(partition -> {
            assertThat(partition.errorCode()).isEqualTo(Errors.LEADER_NOT_AVAILABLE.code());
            assertThat(partition.replicaNodes()).containsExactly(1, 2);
            assertThat(partition.isrNodes()).isEmpty();
            assertThat(partition.offlineReplicas()).containsExactly(2);
        });
    }

    private MetadataHandler handler(String autoCreate) {
        MetadataHandler made = new MetadataHandler(
                metadata,
                authorization,
                FakeNodeConfig.of(Map.of("auto.create.topics.enable", autoCreate)),
                FakeNodeConfig.IDENTITY);
        made.autoTopics = new Creation(created);
        return made;
    }

    private MetadataResponseData ask(int version, MetadataRequestData body) {
        FakeRequest request = FakeRequest.parsed(ApiKeys.METADATA, version, body);
        handler.handle(request);
        return request.answer(MetadataResponse.class).data();
    }

    private Object rawResponse(int version, MetadataRequestData body) {
        FakeRequest request = FakeRequest.parsed(ApiKeys.METADATA, version, body);
        handler.handle(request);
        return request.answer();
    }

    private static MetadataRequestData named(String name) {
        MetadataRequestData body = new MetadataRequestData();
        body.topics().add(new MetadataRequestTopic().setName(name));
        return body;
    }

    private static MetadataResponseTopic theOnly(MetadataResponseData response) {
        assertThat(response.topics()).hasSize(1);
        return response.topics().iterator().next();
    }

    private record Creation(List<Set<String>> created) implements AutoTopicCreation {
        @Override
        public List<MetadataResponseTopic> create(Set<String> names, RequestContext context) {
            created.add(Set.copyOf(names));
            return names.stream()
                    .map(name ->
                            new MetadataResponseTopic().setName(name).setErrorCode(Errors.LEADER_NOT_AVAILABLE.code()))
                    .toList();
        }
    }
}
