package io.gregor.dispatch.internal.filter;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.api.Request;
import io.gregor.api.RequestFilter;
import io.gregor.dispatch.internal.Frames;
import io.gregor.internal.dispatch.InlineHandler;
import io.gregor.testing.FakeReference;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ProduceRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The test's thread is the processor, which overwrites the lent frame as soon as it has it back. */
class BriefFiltersTest {
    private final FilterFixture node = new FilterFixture();
    private final CompletableFuture<String> awaited = new CompletableFuture<>();

    @BeforeEach
    void addHandler() {
        node.intake.inlineMaxUs(Integer.MAX_VALUE);
        node.services.add(
                new InlineHandler() {
                    @Override
                    public boolean runsInline(Request request) {
                        return true;
                    }

                    @Override
                    public void handle(Request request) {
                        ProduceRequest.parse(new ByteBufferAccessor(request.bodyBytes()), request.apiVersion())
                                .data()
                                .topicData()
                                .stream()
                                .filter(topic -> TopicMessages.records()
                                        .equals(topic.partitionData().get(0).records()))
                                .forEach(topic -> node.seen.add(topic.name()));
                        request.respond(new ProduceResponseData());
                    }
                },
                0,
                ApiKeys.PRODUCE.id);
        node.take(Frames.of(ApiKeys.PRODUCE, 9, TopicMessages.produce(1)));
        node.connection.posted.clear();
    }

    @AfterEach
    void close() {
        node.filters.registry.close();
    }

    @Test
    void processorRunsTheFilterInBothDirections() {
        add(Filters.onBoth(request -> node.seen.add("there"), response -> node.seen.add("back")), true);

        assertThat(serve()).isTrue();

        assertThat(node.seen).containsExactly("there", "a", "b", "back");
        assertThat(node.connection.posted).hasSize(1);
    }

    @Test
    void oneFilterWithoutThePromiseNeedsAHandlerThread() {
        add(Filters.onRequest(request -> node.seen.add("brief")), true);
        add(Filters.onRequest(request -> {}), false);

        assertThat(serve()).isFalse();
        assertThat(node.seen).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void suspendedRequestKeepsItsRecords(boolean isReplaced) {
        add(
                Filters.onRequest(request -> {
                    if (isReplaced) {
                        request.replaceBody(new ProduceRequest(
                                request.body(ProduceRequest.class).data().duplicate(), request.apiVersion()));
                    }
                    request.suspend(awaited, Duration.ofSeconds(1), node.seen::add);
                }),
                true);
        assertThat(serve()).isTrue();

        awaited.complete("resumed");

        assertHandlerThreadSees("resumed", "a", "b");
    }

    @Test
    void changedRequestGoesToAHandlerThread() {
        add(Filters.onRequest(request -> request.refuseTopic("a", Errors.POLICY_VIOLATION, "no")), true);

        assertThat(serve()).isTrue();

        assertHandlerThreadSees("b");
    }

    @Test
    void successorThatIsNotBriefRunsOnAHandlerThread() {
        List<FakeReference<RequestFilter>> leaving = new ArrayList<>();
        add(
                Filters.onRequest(request -> {
                    add(Filters.onRequest(next -> node.seen.add("slow")), false);
                    leaving.forEach(node.filters::remove);
                }),
                true);
        leaving.add(add(Filters.onRequest(request -> {}), true));

        assertThat(serve()).isTrue();

        assertHandlerThreadSees("slow", "a", "b");
    }

    private void assertHandlerThreadSees(String... expected) {
        assertThat(node.seen).isEmpty();
        node.runOne();
        assertThat(node.seen).containsExactly(expected);
        assertThat(node.connection.posted).hasSize(1);
    }

    private FakeReference<RequestFilter> add(RequestFilter filter, boolean isBrief) {
        var added = node.filters.add(filter, ApiKeys.PRODUCE.id, "filter.brief", isBrief);
        node.filters.registry.bound().forEach(bound -> bound.inService(ApiKeys.PRODUCE.id));
        return added;
    }

    private boolean serve() {
        ByteBuffer frame = Frames.of(ApiKeys.PRODUCE, 9, TopicMessages.produce(1, "a", "b"));
        boolean isServed = node.intake.serveInline(node.connection, frame, 0, () -> {}, () -> {});
        Arrays.fill(frame.array(), (byte) 0);
        return isServed;
    }
}
