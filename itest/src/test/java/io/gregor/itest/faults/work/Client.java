package io.gregor.itest.faults.work;

import io.gregor.testkit.history.Sighting;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;

/**
 * Owned by a worker's thread. A producer, a group member, or both, of one library. Every call ends in bounded time, and
 * throws a {@link KafkaException} if it fails.
 */
interface Client extends AutoCloseable {
    /** A call that ends sooner was not sent again after a request timeout, which is 5 seconds. */
    long NO_RETRY_MS = 1_000;

    enum Library {
        JAVA,
        LIBRDKAFKA;

        Client open(String name, Work work) {
            return this == JAVA ? new JavaClient(name, work) : new LibrdkafkaClient(name, work);
        }

        String name(String job) {
            return job + "-" + name().toLowerCase(Locale.ROOT);
        }
    }

    /** @param isReassigned whether the assignment changed between the previous records and these */
    record Polled(boolean isReassigned, List<Sighting> records) {}

    /** The producer is idempotent. Outside transactions it retries without end. */
    void startProducer(boolean isTransactional);

    /** Completes with the offset, which is negative if the library does not know it. */
    CompletableFuture<Long> send(TopicPartition partition, int record);

    void beginTransaction();

    /** Adds the offsets to the transaction, as the member that made the last poll. */
    void sendOffsets(Map<TopicPartition, Long> offsets);

    void commitTransaction();

    void abortTransaction();

    /**
     * Whether the epoch stays the same from one transaction to the next. A delayed request of one can then take effect
     * in the next, on any broker (KIP-890).
     */
    boolean keepsEpoch();

    /** Subscribes to {@link Topics#RECORDS}. */
    void join(String group, IsolationLevel isolation);

    Polled poll();

    void commit(Map<TopicPartition, Long> offsets);

    /** The group's offset, or -1. */
    long committed(TopicPartition partition);

    /** Leaves the group, and abandons records in flight and an open transaction. */
    @Override
    void close();
}
