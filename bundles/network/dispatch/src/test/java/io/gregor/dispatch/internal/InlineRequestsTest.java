package io.gregor.dispatch.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.api.Request;
import io.gregor.api.RequestFilter;
import io.gregor.dispatch.internal.handler.HandlerServices;
import io.gregor.dispatch.internal.request.QuotaMeter;
import io.gregor.dispatch.internal.thread.RequestChannel;
import io.gregor.internal.dispatch.InlineHandler;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class InlineRequestsTest {
    private static final short KEY = ApiKeys.METADATA.id;
    private static final int MAX_US = 500;

    private final HandlerServices services = new HandlerServices();
    private final RequestChannel channel = new RequestChannel(10);
    private final AtomicLong nowNs = new AtomicLong(1);
    private final RoleDispatcher dispatcher =
            new RoleDispatcher(services.registry, channel, nowNs::get, request -> {}, new QuotaMeter(false));
    private final RequestIntake intake = new RequestIntake(services.registry, channel, dispatcher);
    private final FakeConnection connection = new FakeConnection();
    private Predicate<Request> decision = request -> true;
    private Consumer<Request> work = Request::respondNothing;
    private boolean isWatched;

    @BeforeEach
    void addHandler() {
        intake.inlineMaxUs(MAX_US);
        services.add(
                new InlineHandler() {
                    @Override
                    public boolean runsInline(Request request) {
                        return decision.test(request);
                    }

                    @Override
                    public void handle(Request request) {
                        work.accept(request);
                    }
                },
                0,
                KEY);
        createHandler();
    }

    @Test
    void quickRequestIsServedByTheCaller() {
        assertThat(serve(frame())).isTrue();

        assertThat(connection.posted).hasSize(1);
        assertThat(channel.depth()).isZero();
    }

    @Test
    void theHandlerIsWatchedWhileItDecidesToo() {
        decision = request -> isWatched;

        assertThat(serve(frame())).isTrue();
    }

    @Test
    void faultOfTheHandlerBecomesAnErrorResponse() {
        work = request -> {
            throw new AssertionError("planned");
        };

        assertThat(serve(frame())).isTrue();
        assertThat(connection.posted).hasSize(1);
    }

    @Test
    void slowConnectionIsLeftToHandlerThreads() {
        connection.usualWorkUs = MAX_US;

        assertNotServed();
    }

    @Test
    void largeRequestMayTakeLonger() {
        work = request -> {
            nowNs.addAndGet(1_200_000);
            request.respondNothing();
        };

        serve(ByteBuffer.allocate(600_000).put(frame()).clear());
        assertThat(connection.usualWorkUs).isEqualTo(400);
        serve(frame());

        assertThat(connection.usualWorkUs).isEqualTo(1_200);
    }

    @Test
    void limitOfZeroServesNothing() {
        intake.inlineMaxUs(0);

        assertNotServed();
    }

    @Test
    void declinedRequestCountsAsSlow() {
        decision = request -> false;

        assertNotServed();
        assertThat(connection.usualWorkUs).isGreaterThan(MAX_US);
    }

    @Test
    void expiredSessionIsNotServed() {
        connection.isExpired = true;

        assertNotServed();
    }

    @Test
    void pluginHandlerIsLeftToHandlerThreads() {
        services.add(Request::respondNothing, 1, KEY);
        createHandler();

        assertNotServed();
    }

    @Test
    void filteredApiIsLeftToHandlerThreads() {
        addFilter();

        assertNotServed();
    }

    @Test
    void filterThatArrivesMeanwhileIsNotBypassed() {
        decision = request -> {
            addFilter();
            return true;
        };

        assertNotServed();
    }

    @Test
    void malformedFrameIsLeftForTheRefusal() {
        assertThat(serve(ByteBuffer.allocate(3))).isFalse();
        assertThat(serve(Frames.raw(KEY, 99))).isFalse();
        assertThat(serve(Frames.raw(KEY, 1, (byte) 0, (byte) 0, (byte) 0))).isFalse();
    }

    private void addFilter() {
        services.filters.add(new RequestFilter() {}, KEY);
    }

    private void createHandler() {
        assertThat(services.registry.table().find(KEY).handler().handler()).isNotNull();
    }

    private void assertNotServed() {
        assertThat(serve(frame())).isFalse();
        assertThat(connection.posted).isEmpty();
        assertThat(channel.depth()).isZero();
    }

    private boolean serve(ByteBuffer frame) {
        return intake.serveInline(connection, frame, 0, () -> {}, () -> isWatched = true);
    }

    private static ByteBuffer frame() {
        return Frames.of(ApiKeys.METADATA, 12, new MetadataRequestData());
    }
}
