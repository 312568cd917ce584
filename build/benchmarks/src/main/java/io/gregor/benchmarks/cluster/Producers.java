package io.gregor.benchmarks.cluster;

import java.io.IOException;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.HdrHistogram.Histogram;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** Connections that have one Produce request outstanding each. Owned by the thread of its load. */
final class Producers implements AutoCloseable {
    static final MemoryRecords SMALL_BATCH = batch(1, 100);

    private static final long SILENCE_LIMIT_MS = 60_000;

    private final Selector selector;
    private final List<ProduceConnection> connections = new ArrayList<>();
    private final List<ProduceConnection> ready = new ArrayList<>();

    /** Opens the connections, which take the partitions in turn. */
    Producers(List<Cluster.Partition> partitions, int count, MemoryRecords batch) throws IOException {
        selector = Selector.open();
        for (int i = 0; i < count; i++) {
            connections.add(new ProduceConnection(partitions.get(i % partitions.size()), batch, selector));
        }
    }

    static MemoryRecords batch(int count, int valueBytes) {
        byte[] value = new byte[valueBytes];
        new Random(0).nextBytes(value);
        SimpleRecord[] records = new SimpleRecord[count];
        Arrays.fill(records, new SimpleRecord(System.currentTimeMillis(), value));
        return MemoryRecords.withRecords(Compression.NONE, records);
    }

    /**
     * Sends at least one request on each connection, goes on until a limit is reached, and waits for all responses.
     *
     * @return the latencies in nanoseconds
     */
    Histogram run(Duration maxTime, long maxRequests) throws IOException {
        Histogram latencies = new Histogram(3);
        long endNs = System.nanoTime() + maxTime.toNanos();
        sendAll();
        long sent = connections.size();
        while (latencies.getTotalCount() < sent) {
            for (ProduceConnection connection : select()) {
                if (!connection.proceed()) {
                    continue;
                }
                long nowNs = System.nanoTime();
                latencies.recordValue(nowNs - connection.sentNs());
                checkAcknowledged(connection, connection.result());
                if (nowNs - endNs < 0 && sent < maxRequests) {
                    connection.send();
                    sent++;
                }
            }
        }
        return latencies;
    }

    /** Sends one request on each connection. Returns false after an error that a producer would retry. */
    boolean tryWrite() throws IOException {
        sendAll();
        int responses = 0;
        while (responses < connections.size()) {
            for (ProduceConnection connection : select()) {
                responses += connection.proceed() ? 1 : 0;
            }
        }
        for (ProduceConnection connection : connections) {
            Errors error = connection.result();
            if (error.exception() instanceof RetriableException) {
                return false;
            }
            checkAcknowledged(connection, error);
        }
        return true;
    }

    private void sendAll() throws IOException {
        for (ProduceConnection connection : connections) {
            connection.send();
        }
    }

    private static void checkAcknowledged(ProduceConnection connection, Errors error) {
        if (error != Errors.NONE) {
            throw new IllegalStateException("a write failed: error=" + error + " " + connection);
        }
    }

    private List<ProduceConnection> select() throws IOException {
        ready.clear();
        if (selector.select(key -> ready.add((ProduceConnection) key.attachment()), SILENCE_LIMIT_MS) == 0) {
            throw new IllegalStateException("no response: timeoutMs=" + SILENCE_LIMIT_MS + " " + connections.get(0));
        }
        return ready;
    }

    @Override
    public void close() throws IOException {
        selector.close();
        for (ProduceConnection connection : connections) {
            connection.close();
        }
    }
}
