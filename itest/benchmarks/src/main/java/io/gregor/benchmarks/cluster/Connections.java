package io.gregor.benchmarks.cluster;

import java.io.IOException;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.HdrHistogram.Histogram;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;

/** Connections that have one request outstanding each: a closed loop. Owned by the thread of its load. */
public final class Connections implements AutoCloseable {
    public static final int SILENCE_LIMIT_MS = 60_000;

    private final Selector selector;
    private final List<Connection> connections = new ArrayList<>();
    private final List<Connection> ready = new ArrayList<>();

    /** Opens the connections, which take the requests in turn. */
    public Connections(List<Request> requests, int count) throws IOException {
        selector = Selector.open();
        for (int i = 0; i < count; i++) {
            connections.add(new Connection(requests.get(i % requests.size()), selector));
        }
    }

    /** Connections that take the partitions in turn and write with {@code acks=all}. */
    public static Connections producing(List<Cluster.Partition> partitions, int count, MemoryRecords batch)
            throws IOException {
        return new Connections(Request.produce(partitions, Request.ACKS_ALL, batch), count);
    }

    public long receivedBytes() {
        return connections.stream().mapToLong(Connection::receivedBytes).sum();
    }

    /**
     * Sends at least one request on each connection, goes on until a limit is reached, and waits for all responses.
     *
     * @return the latencies in nanoseconds
     */
    public Histogram run(Duration maxTime, long maxRequests) throws IOException {
        Histogram latencies = new Histogram(3);
        long endNs = System.nanoTime() + maxTime.toNanos();
        sendAll();
        long sent = connections.size();
        while (latencies.getTotalCount() < sent) {
            for (Connection connection : select()) {
                if (!connection.proceed()) {
                    continue;
                }
                long nowNs = System.nanoTime();
                latencies.recordValue(nowNs - connection.sentNs());
                checkSucceeded(connection, connection.result());
                if (nowNs - endNs < 0 && sent < maxRequests) {
                    connection.send();
                    sent++;
                }
            }
        }
        return latencies;
    }

    /** Sends one request on each connection. Returns false after an error that a client would retry. */
    boolean tryOnce() throws IOException {
        sendAll();
        int responses = 0;
        while (responses < connections.size()) {
            for (Connection connection : select()) {
                responses += connection.proceed() ? 1 : 0;
            }
        }
        for (Connection connection : connections) {
            Errors error = connection.result();
            if (error.exception() instanceof RetriableException) {
                return false;
            }
            checkSucceeded(connection, error);
        }
        return true;
    }

    private void sendAll() throws IOException {
        for (Connection connection : connections) {
            connection.send();
        }
    }

    private static void checkSucceeded(Connection connection, Errors error) {
        if (error != Errors.NONE) {
            throw new IllegalStateException("a request failed: error=" + error + " " + connection);
        }
    }

    private List<Connection> select() throws IOException {
        ready.clear();
        if (selector.select(key -> ready.add((Connection) key.attachment()), SILENCE_LIMIT_MS) == 0) {
            throw new IllegalStateException("no response: timeoutMs=" + SILENCE_LIMIT_MS + " " + connections.get(0));
        }
        return ready;
    }

    @Override
    public void close() throws IOException {
        selector.close();
        for (Connection connection : connections) {
            connection.close();
        }
    }
}
