package io.gregor.itest.faults.work;

import io.gregor.testkit.history.Sighting;
import io.gregor.testkit.history.Writer;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;

/** Owned by a worker's thread; outcomes arrive on the client's. A producer whose every step is in the history. */
final class Producer {
    private static final long FLUSH_LIMIT_MS = 30_000;

    private final Client client;
    private final Work work;
    private final Writer writer;
    private final Queue<CompletableFuture<Long>> inFlight = new ArrayDeque<>();

    /** Fails with the first send that fails. After a fatal error, librdkafka may never report the earlier ones. */
    private final CompletableFuture<Void> failure = new CompletableFuture<>();

    Producer(Worker worker, Client client, boolean isTransactional) {
        this.client = client;
        work = worker.work;
        client.startProducer(isTransactional);
        writer = work.history().writer(worker.name);
    }

    /** @param source the record to copy, or 0 */
    void send(TopicPartition partition, int source) {
        int record = writer.send(partition, source);
        long sentMs = Work.nowMs();
        inFlight.add(client.send(partition, record).whenComplete((offset, error) -> {
            if (error == null) {
                writer.acknowledged(new Sighting(partition, offset, record));
                work.meter().acknowledged(Work.nowMs() - sentMs);
            } else {
                writer.failed();
                failure.completeExceptionally(error);
            }
        }));
    }

    int inFlight() {
        return inFlight.size();
    }

    /** Returns whether the oldest record in flight has been acknowledged. Throws if a send has failed. */
    boolean collect() {
        if (failure.isDone()) {
            Work.await(failure, 0);
        }
        int before = inFlight.size();
        while (!inFlight.isEmpty() && inFlight.peek().isDone()) {
            Work.await(inFlight.remove(), 0);
        }
        return inFlight.size() < before;
    }

    /** Returns when all records are acknowledged, or throws. */
    void flush() {
        while (!inFlight.isEmpty()) {
            Work.await(inFlight.remove(), FLUSH_LIMIT_MS);
        }
    }

    /** Opens a transaction and waits for its records. */
    void begin(Runnable sends) {
        writer.beginTransaction();
        client.beginTransaction();
        sends.run();
        flush();
    }

    /** Returns false if the producer must be replaced, to fence a request that may still be on its way. */
    boolean end(Map<TopicPartition, Long> offsets, boolean isCommit) {
        long beginMs = Work.nowMs();
        if (!offsets.isEmpty()) {
            client.sendOffsets(offsets);
        }
        if (isCommit) {
            writer.commitTransaction(client::commitTransaction);
        } else {
            client.abortTransaction();
        }
        return !client.keepsEpoch() || Work.nowMs() - beginMs < Client.NO_RETRY_MS;
    }
}
