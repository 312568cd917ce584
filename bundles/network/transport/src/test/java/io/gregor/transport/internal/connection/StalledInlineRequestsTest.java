package io.gregor.transport.internal.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gregor.internal.resident.transport.ConnectionState;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Test;

class StalledInlineRequestsTest extends InlineFixture {
    private static final ConditionFactory PATIENTLY = await().atMost(Duration.ofMinutes(1));

    @Test
    void otherConnectionsAreServedWhileARequestHangs() throws Exception {
        Processor processor = start();
        String name = processor.threadName();
        Client other = connect(processor);
        Client sick = hang(processor);

        other.assertIsServed();
        connect(processor).assertIsServed();

        assertThat(processor.threadName()).isEqualTo(name);
        mayReturn.complete(null);
        assertThat(sick.receive()).isEqualTo(frame(HANG));
        sick.assertIsServed();
        PATIENTLY.until(() -> hung.stream().noneMatch(Thread::isAlive));
    }

    @Test
    void requestsBehindTheHungOneKeepTheirOrder() throws Exception {
        Processor processor = start();
        Client sick = connect(processor);
        sick.send(frame(HANG), frame(QUICK), frame(QUICK, 20));
        PATIENTLY.until(() -> hung.size() == 1);
        connect(processor).assertIsServed();

        mayReturn.complete(null);

        assertThat(sick.receive()).isEqualTo(frame(HANG));
        assertThat(sick.receive()).isEqualTo(frame(QUICK));
        assertThat(sick.receive()).isEqualTo(frame(QUICK, 20));
    }

    @Test
    void moreHungRequestsThanProcessorsWaitForHandlerThreads() throws Exception {
        List<Processor> both = List.of(start(), start());
        List<Client> sick = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            sick.add(connect(both.get(i % 2)));
        }
        for (Client client : sick) {
            client.send(frame(HANG));
        }
        PATIENTLY.until(() -> hung.size() + queued.get() == sick.size());

        for (Processor processor : both) {
            connect(processor).assertIsServed();
        }

        assertThat(hung).hasSizeBetween(1, both.size());
        mayReturn.complete(null);
        for (Client client : sick) {
            assertThat(client.receive()).isEqualTo(frame(HANG));
        }
        PATIENTLY.until(() -> !transport.watchdog().hasStalledThreads());
    }

    @Test
    void aLentBufferIsNotReusedUntilTheHungRequestEnds() throws Exception {
        Processor processor = start();
        Client sick = connect(processor);
        sick.send(frame(HANG, 200_000));
        PATIENTLY.until(() -> hung.size() == 1);
        Client other = connect(processor);
        other.send(frame(QUICK, 200_000));
        assertThat(other.receive()).isEqualTo(frame(QUICK, 200_000));

        mayReturn.complete(null);

        assertThat(sick.receive()).isEqualTo(frame(HANG, 200_000));
    }

    @Test
    void aRequestThatIsDeclinedAfterItHasHungIsQueued() throws Exception {
        Processor processor = start();
        Client sick = connect(processor);
        sick.send(frame(HANG_AND_DECLINE, 200_000));
        PATIENTLY.until(() -> hung.size() == 1);
        connect(processor).assertIsServed();

        mayReturn.complete(null);

        assertThat(sick.receive()).isEqualTo(frame(HANG_AND_DECLINE, 200_000));
    }

    @Test
    void aFaultAfterTheHangClosesOnlyItsConnection() throws Exception {
        Processor processor = start();
        Client sick = connect(processor);
        sick.send(frame(HANG_AND_FAIL));
        PATIENTLY.until(() -> hung.size() == 1);
        Client other = connect(processor);
        other.assertIsServed();

        mayReturn.complete(null);

        assertThat(sick.isClosed()).isTrue();
        other.assertIsServed();
        PATIENTLY.until(() -> !transport.watchdog().hasStalledThreads());
    }

    /** As when an append has responded, and then completes the delayed fetches of its partition. */
    @Test
    void aConnectionIsServedOnWhileItsAnsweredRequestHangs() throws Exception {
        Client client = connect(start());

        client.send(frame(RESPOND_AND_HANG), frame(QUICK));

        assertThat(client.receive()).isEqualTo(frame(RESPOND_AND_HANG));
        assertThat(client.receive()).isEqualTo(frame(QUICK));
    }

    @Test
    void aProcessorRetiresDuringTheHang() throws Exception {
        Processor retiring = start();
        Processor staying = start();
        Client other = connect(retiring);
        Client sick = hang(retiring);

        retiring.retire(only(staying));

        assertThat(retiring.awaitEnd(LIMIT_MS)).isTrue();
        other.assertIsServed();
        mayReturn.complete(null);
        assertThat(sick.receive()).isEqualTo(frame(HANG));
    }

    @Test
    void aDrainWaitsOnlyWithTheHungConnection() throws Exception {
        Processor processor = start();
        Client other = connect(processor);
        Client sick = hang(processor);

        processor.drain(new ListenerDrain(System.nanoTime() + TimeUnit.MINUTES.toNanos(10)));

        assertThat(other.isClosed()).isTrue();
        mayReturn.complete(null);
        assertThat(sick.receive()).isEqualTo(frame(HANG));
        assertThat(sick.isClosed()).isTrue();
    }

    @Test
    void theNextVersionOfTheTransportSendsTheResponse() throws Exception {
        Processor previous = start();
        Client sick = hang(previous);
        Queue<ConnectionState> left = new ConcurrentLinkedQueue<>();

        previous.handOver(left::add);

        assertThat(previous.awaitEnd(LIMIT_MS)).isTrue();
        ConnectionHandover.take(left.remove(), transport, quota, only(start())).run();
        mayReturn.complete(null);
        assertThat(sick.receive()).isEqualTo(frame(HANG));
        sick.assertIsServed();
    }

    @Test
    void aShutdownDoesNotWaitForTheHungRequest() throws Exception {
        Processor processor = start();
        Client sick = hang(processor);

        processor.beginShutdown(0);

        assertThat(processor.awaitEnd(LIMIT_MS)).isTrue();
        assertThat(sick.isClosed()).isTrue();
    }

    @Test
    void theWatchdogSleepsWithoutRequestsAndEndsWithTheLastProcessor() throws Exception {
        Processor processor = start();
        Client client = connect(processor);
        client.assertIsServed();
        PATIENTLY.until(() -> watchdogs().equals(List.of(Thread.State.WAITING)));

        hang(processor);
        client.assertIsServed();
        PATIENTLY.until(() -> watchdogs().equals(List.of(Thread.State.WAITING)));

        processor.beginShutdown(0);
        PATIENTLY.until(() -> watchdogs().isEmpty());
    }

    private Client hang(Processor processor) throws IOException, InterruptedException {
        Client sick = connect(processor);
        PATIENTLY.until(() -> !transport.watchdog().hasStalledThreads());
        sick.send(frame(HANG));
        PATIENTLY.until(() -> hung.size() == 1);
        return sick;
    }

    private static ProcessorRoundRobin only(Processor target) {
        ProcessorRoundRobin targets = new ProcessorRoundRobin();
        targets.replace(List.of(target));
        return targets;
    }

    private static List<Thread.State> watchdogs() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().startsWith("gregor-inline-watch-"))
                .map(Thread::getState)
                .toList();
    }
}
