package io.gregor.itest.plugins.recorded;

import static io.gregor.itest.cluster.Waits.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.Background;
import io.gregor.itest.cluster.Cluster;
import io.gregor.itest.cluster.Waits;
import io.gregor.testkit.RawClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;

/**
 * Connections that call the handler of a {@link CheckedVersion} and write a record, by turns. None tries again, so one failed
 * request or dropped connection fails the test. Shared: each connection has a thread.
 */
public final class HandlerCalls implements AutoCloseable {
    private static final int CONNECTIONS_PER_BROKER = 4;
    private static final long PAUSE_NS = Duration.ofMillis(10).toNanos();

    private final Set<String> responses = ConcurrentHashMap.newKeySet();
    private final AtomicLong requests = new AtomicLong();
    private final List<CompletableFuture<Void>> connections = new ArrayList<>();
    private volatile boolean isOver;

    /** Creates a topic for each running broker, which leads it. The others follow. */
    public HandlerCalls(Cluster cluster) {
        for (int id : cluster.running()) {
            List<Integer> replicas = new ArrayList<>(cluster.running());
            Collections.rotate(replicas, -replicas.indexOf(id));
            TopicPartition led = cluster.topics().create("calls-" + System.nanoTime(), replicas);
            soon().until(() ->
                    cluster.call(id, Requests.produce(led)).errorCounts().containsKey(Errors.NONE));
            int port = cluster.spec(id).port();
            for (int i = 0; i < CONNECTIONS_PER_BROKER; i++) {
                connections.add(Background.run(() -> call(port, led)));
            }
        }
    }

    private void call(int port, TopicPartition led) {
        try (RawClient client = RawClient.connect(port)) {
            while (!isOver) {
                responses.add(Requests.hear(client));
                assertThat(client.call(Requests.produce(led), 2).errorCounts()).containsOnlyKeys(Errors.NONE);
                requests.addAndGet(2);
                LockSupport.parkNanos(PAUSE_NS);
            }
        } catch (IOException fault) {
            throw new UncheckedIOException("a connection to port=" + port + " is lost", fault);
        }
    }

    /** Ends the calls, and asserts that none has failed and that exactly these versions have responded, never a mixture. */
    public void finish(CheckedVersion... versions) {
        close();
        connections.forEach(Waits::get);
        assertThat(responses)
                .containsExactlyInAnyOrderElementsOf(
                        Stream.of(versions).map(CheckedVersion::response).toList());
        System.out.printf("calls: connections=%d requests=%d failed=0 dropped=0%n", connections.size(), requests.get());
    }

    @Override
    public void close() {
        isOver = true;
    }
}
