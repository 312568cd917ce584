package io.gregor.replication.internal.partition;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.gregor.internal.replication.ProducerLimit;
import io.gregor.internal.replication.ProducerLimit.ReachedException;
import io.gregor.internal.replication.Replicas.AppendListener;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.storage.internals.log.UnifiedLog;

/**
 * Keeps a producer's second batch from overtaking its first one, which has failed or gone to the previous leader. The
 * log accepts any sequence from a producer that it does not know, because its state may have expired. The first batch
 * could then never be stored, and librdkafka would report it as delivered.
 *
 * <p>A client retries in order. So a batch that does not begin at 0 is refused with a retriable error, and passes when
 * it comes again without a lower one having come.
 *
 * <p>A client that sends one request at a time is not refused, because its batches cannot overtake each other. kafkajs
 * would answer the refusal by using the sequences of the request's other partitions again. Shared: any thread.
 */
final class UnknownProducers {
    /** Beyond this, the log alone decides. */
    private static final int MAX_PRODUCERS = 1_000;

    private static final long KEEP_MS = Duration.ofMinutes(5).toMillis();

    private final Time time;

    @GuardedBy("this")
    private final Map<Producer, Lowest> refused = new HashMap<>();

    private record Producer(long id, short epoch, int leaderEpoch) {}

    private record Lowest(int sequence, long sinceMs) {}

    UnknownProducers(Time time) {
        this.time = time;
    }

    /**
     * Throws if an earlier batch of the producer may still come, or if the client may not add a producer.
     *
     * @return whether the producer is new; the caller must then {@link #forget} it after the append
     */
    boolean check(UnifiedLog log, RecordBatch batch, int leaderEpoch, AppendListener client) {
        int sequence = batch.baseSequence();
        if (!batch.hasProducerId() || ProducerLimit.isKnown(log, batch.producerId())) {
            return false;
        }
        try {
            client.beforeNewProducer();
        } catch (ReachedException reached) {
            forget(batch.producerId()); // this may be the earlier batch that a later one waits for
            throw reached;
        }
        if (sequence >= 0
                && !client.sendsOneRequestAtATime()
                && !admits(new Producer(batch.producerId(), batch.producerEpoch(), leaderEpoch), sequence)) {
            throw new NotEnoughReplicasException("producerId=" + batch.producerId() + " is new to partition="
                    + log.topicPartition() + " but begins at sequence=" + sequence + "; retry in order");
        }
        return true;
    }

    /** A filter has refused this batch. The later ones must not pass for having come twice, since it may come again. */
    synchronized void refused(RecordBatch batch, int leaderEpoch) {
        refused.computeIfPresent(
                new Producer(batch.producerId(), batch.producerEpoch(), leaderEpoch),
                (producer, lowest) -> batch.baseSequence() <= lowest.sequence() ? null : lowest);
    }

    /** Forgets which batches of the producer have come. */
    synchronized void forget(long producerId) {
        refused.keySet().removeIf(producer -> producer.id() == producerId);
    }

    private synchronized boolean admits(Producer producer, int sequence) {
        long nowMs = time.hiResClockMs();
        refused.values().removeIf(lowest -> nowMs - lowest.sinceMs() > KEEP_MS);
        Lowest lowest = refused.get(producer);
        if (lowest == null && (sequence == 0 || refused.size() >= MAX_PRODUCERS)) {
            return true;
        }
        if (lowest == null || sequence < lowest.sequence()) {
            refused.put(producer, new Lowest(sequence, nowMs));
            return sequence == 0;
        }
        return sequence == lowest.sequence();
    }
}
