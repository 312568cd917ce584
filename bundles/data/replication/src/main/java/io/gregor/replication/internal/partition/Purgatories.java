package io.gregor.replication.internal.partition;

import io.gregor.engine.timer.TicklessTimer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.server.config.AbstractKafkaConfig;
import org.apache.kafka.server.config.ReplicationConfigs;
import org.apache.kafka.server.purgatory.DelayedDeleteRecords;
import org.apache.kafka.server.purgatory.DelayedOperation;
import org.apache.kafka.server.purgatory.DelayedOperationPurgatory;
import org.apache.kafka.server.purgatory.DelayedProduce;
import org.apache.kafka.server.purgatory.TopicPartitionOperationKey;
import org.apache.kafka.server.util.timer.TimerTask;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The purgatories of the operations that wait for a partition. Callers must not hold a partition lock, because a
 * completing operation reads and responds on the calling thread. Shared: any thread.
 */
public final class Purgatories implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(Purgatories.class);

    private final List<TicklessTimer> timers = new ArrayList<>();
    private final TicklessTimer produceTimer;
    private final AtomicBoolean isClosed = new AtomicBoolean();
    private final DelayedOperationPurgatory<DelayedProduce> produces;
    private final DelayedOperationPurgatory<DelayedOperation> fetches;
    private final DelayedOperationPurgatory<DelayedDeleteRecords> deletions;
    private final List<DelayedOperationPurgatory<?>> leaderPurgatories = new CopyOnWriteArrayList<>();
    private final List<DelayedOperationPurgatory<?>> unused = new ArrayList<>();
    private final List<Consumer<TopicPartitionOperationKey>> listeners = new CopyOnWriteArrayList<>();
    private final Watchers logEndWatchers = new Watchers();
    private final Watchers highWatermarkWatchers = new Watchers();

    /** A purge interval is the number of completed operations that a purgatory keeps before it purges them. */
    public Purgatories(int brokerId, AbstractKafkaConfig config) {
        int producePurgeInterval = config.getInt(ReplicationConfigs.PRODUCER_PURGATORY_PURGE_INTERVAL_REQUESTS_CONFIG);
        int fetchPurgeInterval = config.getInt(ReplicationConfigs.FETCH_PURGATORY_PURGE_INTERVAL_REQUESTS_CONFIG);
        int deletePurgeInterval =
                config.getInt(ReplicationConfigs.DELETE_RECORDS_PURGATORY_PURGE_INTERVAL_REQUESTS_CONFIG);
        produces = purgatory("Produce", brokerId, producePurgeInterval);
        produceTimer = timers.get(0);
        fetches = purgatory("Fetch", brokerId, fetchPurgeInterval);
        deletions = purgatory("DeleteRecords", brokerId, deletePurgeInterval);
    }

    private <T extends DelayedOperation> DelayedOperationPurgatory<T> purgatory(
            String name, int brokerId, int purgeInterval) {
        TicklessTimer timer = TicklessTimer.ofPurgatory(name, purgeInterval);
        timers.add(timer);
        return new DelayedOperationPurgatory<>(name, timer, brokerId, purgeInterval, true, true);
    }

    /**
     * Adds a purgatory that is checked when this broker stops leading a partition. Call it before any operation is
     * delayed.
     */
    public <T extends DelayedOperation> DelayedOperationPurgatory<T> newLeaderPurgatory(
            String name, int brokerId, int purgeInterval) {
        DelayedOperationPurgatory<T> added = purgatory(name, brokerId, purgeInterval);
        leaderPurgatories.add(added);
        return added;
    }

    /** Registers the metrics of a purgatory that Kafka has but this broker does not use. It has no thread. */
    public void registerUnused(String name, int brokerId) {
        unused.add(new DelayedOperationPurgatory<>(name, new TicklessTimer(name), brokerId, 0, false, false));
    }

    public DelayedOperationPurgatory<DelayedProduce> produces() {
        return produces;
    }

    /** Responds to a Produce request that waits for nothing but the time, on the thread that expires the others. */
    public void delayProduce(long delayMs, Runnable respond) {
        produceTimer.add(new TimerTask(delayMs) {
            @Override
            public void run() {
                respond.run();
            }
        });
    }

    public DelayedOperationPurgatory<DelayedOperation> fetches() {
        return fetches;
    }

    public DelayedOperationPurgatory<DelayedDeleteRecords> deletions() {
        return deletions;
    }

    /** Adds a listener for high watermark advances and lost leadership. Returns an action that removes it. */
    public Runnable whenVisible(Consumer<TopicPartitionOperationKey> listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    private void notifyListeners(TopicPartitionOperationKey key) {
        for (Consumer<TopicPartitionOperationKey> listener : listeners) {
            respond(listener, key);
        }
    }

    /**
     * Passes a result to the callback of a delayed operation. The calling thread has other operations to complete, and
     * work of its own, so a callback that throws is only logged.
     */
    public static <T> void respond(Consumer<T> callback, T result) {
        try {
            callback.accept(result);
        } catch (RuntimeException e) {
            LOGGER.error("delayed operation could not be completed", e);
        }
    }

    /** They run after each append to a leader's log, deletion of its records, or loss of the leadership. */
    public Watchers logEndWatchers() {
        return logEndWatchers;
    }

    /** They run after each move of a high watermark, or loss of the leadership. */
    public Watchers highWatermarkWatchers() {
        return highWatermarkWatchers;
    }

    /** Runs the {@link #logEndWatchers}. */
    public void logChanged(TopicPartitionOperationKey key) {
        logEndWatchers.run(key);
    }

    /** Tries to complete the operations that wait for the high watermark. */
    public void highWatermarkMoved(TopicPartitionOperationKey key) {
        produces.checkAndComplete(key);
        fetches.checkAndComplete(key);
        highWatermarkWatchers.run(key);
        deletions.checkAndComplete(key);
        notifyListeners(key);
    }

    /** Tries to complete the deletions, which wait for the low watermark. */
    public void lowWatermarkMoved(TopicPartitionOperationKey key) {
        deletions.checkAndComplete(key);
    }

    /** Tries to complete follower fetches, which wait for the log end offset. */
    public void logEndMoved(TopicPartitionOperationKey key) {
        fetches.checkAndComplete(key);
    }

    /** Completes the delayed operations of a partition that this broker no longer leads. */
    public void leadershipLost(TopicPartitionOperationKey key) {
        produces.checkAndComplete(key);
        fetches.checkAndComplete(key);
        deletions.checkAndComplete(key);
        logChanged(key);
        highWatermarkWatchers.run(key);
        leaderPurgatories.forEach(purgatory -> purgatory.checkAndComplete(key));
        notifyListeners(key);
    }

    @Override
    public void close() {
        if (isClosed.getAndSet(true)) {
            return;
        }
        timers.forEach(TicklessTimer::wake);
        try {
            fetches.shutdown();
            produces.shutdown();
            deletions.shutdown();
            for (DelayedOperationPurgatory<?> purgatory : leaderPurgatories) {
                purgatory.shutdown();
            }
            for (DelayedOperationPurgatory<?> purgatory : unused) {
                purgatory.shutdown();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (Exception e) {
            throw new KafkaException("purgatories could not be shut down", e);
        }
    }
}
