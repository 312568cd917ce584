package io.gregor.transactions.internal;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.TopicPartition;

/** A prepared transaction and the partitions that have not acknowledged its marker. Shared: any thread. */
final class PendingMarkers {
    /** Roughly the duration of a leader change. */
    private static final long FIRST_DELAY_MS = 32;

    private static final int MAX_DOUBLINGS = 5;

    private final PreparedTxn preparedTxn;
    private final MarkerSender.Completer completer;
    private final Set<TopicPartition> missing = ConcurrentHashMap.newKeySet();
    private final AtomicInteger attempts = new AtomicInteger();
    private volatile boolean isCancelled;

    PendingMarkers(PreparedTxn preparedTxn, MarkerSender.Completer completer) {
        this.preparedTxn = preparedTxn;
        this.completer = completer;
        missing.addAll(preparedTxn.prepared().topicPartitions());
    }

    PreparedTxn preparedTxn() {
        return preparedTxn;
    }

    MarkerSender.Completer completer() {
        return completer;
    }

    List<TopicPartition> missing() {
        return List.copyOf(missing);
    }

    /** The given partitions that still need the marker. */
    List<TopicPartition> missingOf(Collection<TopicPartition> partitions) {
        return partitions.stream().filter(missing::contains).toList();
    }

    /** Marks a partition as done. Returns true if it was the last one. */
    boolean done(TopicPartition partition) {
        return missing.remove(partition) && missing.isEmpty();
    }

    boolean isDone() {
        return missing.isEmpty();
    }

    /** How long to wait before the next attempt: longer each time, up to a second. */
    long nextDelayMs() {
        return FIRST_DELAY_MS << Math.min(attempts.getAndIncrement(), MAX_DOUBLINGS);
    }

    /** Stops all further sends and retries. */
    void cancel() {
        isCancelled = true;
    }

    boolean isCancelled() {
        return isCancelled;
    }
}
