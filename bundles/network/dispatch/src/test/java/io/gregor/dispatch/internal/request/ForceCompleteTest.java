package io.gregor.dispatch.internal.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.api.Request;
import io.gregor.dispatch.internal.FakeConnection;
import io.gregor.dispatch.internal.Frames;
import io.gregor.dispatch.internal.RequestIntake;
import io.gregor.dispatch.internal.RoleDispatcher;
import io.gregor.dispatch.internal.handler.HandlerServices;
import io.gregor.dispatch.internal.thread.HandlerParker;
import io.gregor.dispatch.internal.thread.RequestChannel;
import io.gregor.dispatch.internal.thread.Work;
import io.gregor.internal.request.OutgoingResponse;
import java.nio.ByteBuffer;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.server.common.RequestLocal;
import org.junit.jupiter.api.Test;

class ForceCompleteTest {
    private static final int HEARTBEAT = 12;

    private final HandlerServices services = new HandlerServices();
    private final RequestChannel channel = new RequestChannel(10);
    private final RoleDispatcher dispatcher =
            new RoleDispatcher(services.registry, channel, System::nanoTime, request -> {}, new QuotaMeter(false));
    private final RequestIntake intake = new RequestIntake(services.registry, channel, dispatcher);
    private final FakeConnection connection = new FakeConnection();
    private final AtomicReference<Request> taken = new AtomicReference<>();

    @Test
    void waitingRequestIsEndedOnAHandlerThread() {
        services.add(request -> request.onForceComplete(request::respondNothing), 0, HEARTBEAT);
        queue();
        handle();

        connection.forceComplete();

        assertThat(connection.posted).isEmpty();
        handle();
        assertThat(connection.posted).hasSize(1);
    }

    @Test
    void requestThatIsForceCompletedInTheQueueIsEndedWhenItBeginsToWait() {
        services.add(request -> request.onForceComplete(request::respondNothing), 0, HEARTBEAT);
        queue();
        connection.forceComplete();
        connection.forceComplete();

        handle();
        handle();

        assertThat(connection.posted).hasSize(1);
        assertThat(channel.depth()).isZero();
    }

    @Test
    void requestWithAResponseIsNotCompletedAgain() {
        AtomicInteger ended = new AtomicInteger();
        services.add(
                request -> {
                    request.onForceComplete(ended::incrementAndGet);
                    taken.set(request);
                },
                0,
                HEARTBEAT);
        queue();
        handle();
        taken.get().respondNothing();

        connection.forceComplete();
        putMarker();
        handle();

        assertThat(ended).hasValue(0);
    }

    @Test
    void connectionForgetsTheRequestWhenItsResponseIsWritten() {
        services.add(Request::respondNothing, 0, HEARTBEAT);
        queue();
        assertThat(connection.inFlight).isNotNull();
        handle();

        OutgoingResponse response = connection.posted.remove();
        response.dequeued(1);
        assertThat(connection.inFlight).isNotNull();
        response.completed(2);

        assertThat(connection.inFlight).isNull();
    }

    @Test
    void completesOnceWhenThreadsRace() throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(3);
        services.add(taken::set, 0, HEARTBEAT);
        for (int round = 0; round < 500; round++) {
            AtomicInteger ended = new AtomicInteger();
            CyclicBarrier start = new CyclicBarrier(3);
            queue();
            handle();
            Future<?> registered = threads.submit(() -> {
                start.await();
                taken.get().onForceComplete(ended::incrementAndGet);
                return null;
            });
            Future<?> first = threads.submit(() -> forceCompleteAfter(start));
            Future<?> second = threads.submit(() -> forceCompleteAfter(start));
            registered.get();
            first.get();
            second.get();
            putMarker();
            handle();
            assertThat(ended).hasValue(1);
            handle();
            taken.get().respondNothing();
        }
        threads.shutdown();
    }

    private Object forceCompleteAfter(CyclicBarrier start) throws Exception {
        start.await();
        connection.forceComplete();
        return connection;
    }

    private void queue() {
        ByteBuffer frame = Frames.of(ApiKeys.HEARTBEAT, 4, new HeartbeatRequestData());
        intake.take(connection, frame, 1, () -> {});
    }

    /** Queues empty work, so that {@link #handle} does not block. */
    private void putMarker() {
        channel.putCallback(new Work() {
            @Override
            public boolean isBrief() {
                return true;
            }

            @Override
            public void run(RequestLocal local) {}

            @Override
            public void abandon() {}
        });
    }

    private void handle() {
        channel.take(new HandlerParker(Thread.currentThread())).run(RequestLocal.noCaching());
    }
}
