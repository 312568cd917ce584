package io.gregor.handlers.groups;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.api.RequestHandler;
import io.gregor.internal.dispatch.Authorization;
import io.gregor.testing.Fake;
import io.gregor.testing.FakeRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DeleteShareGroupStateRequestData;
import org.apache.kafka.common.message.DeleteShareGroupStateResponseData;
import org.apache.kafka.common.message.InitializeShareGroupStateRequestData;
import org.apache.kafka.common.message.InitializeShareGroupStateResponseData;
import org.apache.kafka.common.message.ReadShareGroupStateRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateResponseData;
import org.apache.kafka.common.message.ReadShareGroupStateSummaryRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateSummaryResponseData;
import org.apache.kafka.common.message.WriteShareGroupStateRequestData;
import org.apache.kafka.common.message.WriteShareGroupStateResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.DeleteShareGroupStateRequest;
import org.apache.kafka.common.requests.InitializeShareGroupStateRequest;
import org.apache.kafka.common.requests.ReadShareGroupStateRequest;
import org.apache.kafka.common.requests.ReadShareGroupStateSummaryRequest;
import org.apache.kafka.common.requests.WriteShareGroupStateRequest;
import org.apache.kafka.coordinator.share.ShareCoordinator;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the requests that brokers send to the share coordinator, each with one partition. */
class ShareGroupStateHandlersTest {
    private static final Uuid TOPIC = Uuid.randomUuid();

    private final HandlerFixture fixture = new HandlerFixture();
    private final List<String> passedOn = new ArrayList<>();

    static Stream<Arguments> apis() {
        return Stream.of(
                api(
                        InitializeShareGroupStateHandler::new,
                        "initializeState",
                        new InitializeShareGroupStateRequest(
                                new InitializeShareGroupStateRequestData()
                                        .setGroupId("g")
                                        .setTopics(
                                                List.of(new InitializeShareGroupStateRequestData.InitializeStateData()
                                                        .setTopicId(TOPIC)
                                                        .setPartitions(List.of(
                                                                new InitializeShareGroupStateRequestData
                                                                        .PartitionData())))),
                                (short) 0),
                        InitializeShareGroupStateResponseData::new),
                api(
                        ReadShareGroupStateHandler::new,
                        "readState",
                        new ReadShareGroupStateRequest(
                                new ReadShareGroupStateRequestData()
                                        .setGroupId("g")
                                        .setTopics(List.of(new ReadShareGroupStateRequestData.ReadStateData()
                                                .setTopicId(TOPIC)
                                                .setPartitions(
                                                        List.of(new ReadShareGroupStateRequestData.PartitionData())))),
                                (short) 0),
                        ReadShareGroupStateResponseData::new),
                api(
                        WriteShareGroupStateHandler::new,
                        "writeState",
                        new WriteShareGroupStateRequest(
                                new WriteShareGroupStateRequestData()
                                        .setGroupId("g")
                                        .setTopics(List.of(new WriteShareGroupStateRequestData.WriteStateData()
                                                .setTopicId(TOPIC)
                                                .setPartitions(
                                                        List.of(new WriteShareGroupStateRequestData.PartitionData())))),
                                (short) 1),
                        WriteShareGroupStateResponseData::new),
                api(
                        DeleteShareGroupStateHandler::new,
                        "deleteState",
                        new DeleteShareGroupStateRequest(
                                new DeleteShareGroupStateRequestData()
                                        .setGroupId("g")
                                        .setTopics(List.of(new DeleteShareGroupStateRequestData.DeleteStateData()
                                                .setTopicId(TOPIC)
                                                .setPartitions(List.of(
                                                        new DeleteShareGroupStateRequestData.PartitionData())))),
                                (short) 0),
                        DeleteShareGroupStateResponseData::new),
                api(
                        ReadShareGroupStateSummaryHandler::new,
                        "readStateSummary",
                        new ReadShareGroupStateSummaryRequest(
                                new ReadShareGroupStateSummaryRequestData()
                                        .setGroupId("g")
                                        .setTopics(
                                                List.of(new ReadShareGroupStateSummaryRequestData.ReadStateSummaryData()
                                                        .setTopicId(TOPIC)
                                                        .setPartitions(List.of(
                                                                new ReadShareGroupStateSummaryRequestData
                                                                        .PartitionData())))),
                                (short) 1),
                        ReadShareGroupStateSummaryResponseData::new));
    }

    private static Arguments api(
            HandlerFactory handler, String call, AbstractRequest request, Supplier<ApiMessage> response) {
        return Arguments.of(handler, call, request, response);
    }

    /** The constructor of a handler. */
    interface HandlerFactory {
        RequestHandler of(ShareCoordinator coordinator, Authorization authorization);
    }

    @ParameterizedTest(name = "{1}")
    @MethodSource("apis")
    void returnsTheCoordinatorsResponse(
            HandlerFactory handler, String call, AbstractRequest request, Supplier<ApiMessage> response) {
        ApiMessage expected = response.get();

        FakeRequest handled = handle(handler, request, CompletableFuture.completedFuture(expected));

        assertThat(handled.answer()).isSameAs(expected);
        assertThat(passedOn).containsExactly(call);
    }

    @ParameterizedTest(name = "{1}")
    @MethodSource("apis")
    void respondsWithTheFaultOfTheCoordinator(
            HandlerFactory handler, String call, AbstractRequest request, Supplier<ApiMessage> response) {
        FakeRequest handled =
                handle(handler, request, CompletableFuture.failedFuture(Errors.NOT_COORDINATOR.exception()));

        assertThat(handled.answer()).isEqualTo(Errors.NOT_COORDINATOR.exception());
    }

    @ParameterizedTest(name = "{1}")
    @MethodSource("apis")
    void refusesAClientThatMayNotActForTheCluster(
            HandlerFactory handler, String call, AbstractRequest request, Supplier<ApiMessage> response) {
        fixture.deny("CLUSTER_ACTION kafka-cluster");

        FakeRequest handled = handle(handler, request, CompletableFuture.completedFuture(response.get()));

        assertThat(handled.answer(AbstractResponse.class).errorCounts())
                .containsOnlyKeys(Errors.CLUSTER_AUTHORIZATION_FAILED);
        assertThat(passedOn).isEmpty();
    }

    private FakeRequest handle(HandlerFactory handler, AbstractRequest request, CompletableFuture<ApiMessage> outcome) {
        ShareCoordinator coordinator = Fake.of(ShareCoordinator.class, (proxy, method, arguments) -> {
            passedOn.add(method.getName());
            return outcome;
        });
        FakeRequest handled = fixture.request(request);
        handler.of(coordinator, fixture.authorization()).handle(handled);
        return handled;
    }
}
