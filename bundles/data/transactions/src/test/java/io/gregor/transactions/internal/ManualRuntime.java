package io.gregor.transactions.internal;

import io.gregor.testing.Fake;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;
import org.apache.kafka.coordinator.common.runtime.CoordinatorEvent;
import org.apache.kafka.coordinator.common.runtime.CoordinatorEventProcessor;
import org.apache.kafka.coordinator.common.runtime.CoordinatorLoader;
import org.apache.kafka.coordinator.common.runtime.CoordinatorPlayback;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRuntime;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRuntimeMetricsImpl;
import org.apache.kafka.coordinator.common.runtime.PartitionWriter;
import org.apache.kafka.server.util.timer.Timer;
import org.apache.kafka.server.util.timer.TimerTask;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.apache.kafka.storage.internals.log.VerificationGuard;
import org.apache.kafka.timeline.SnapshotRegistry;
import org.jspecify.annotations.Nullable;

/**
 * Kafka's coordinator runtime with in-memory logs. The test runs its events. Owned by the
 * test's thread.
 */
final class ManualRuntime implements TransactionStateManager.RuntimeSource, AutoCloseable {
    private final Metrics metrics = new Metrics();
    private final Events events = new Events();
    private final Logs logs = new Logs();
    private final List<TimerTask> timeouts = new ArrayList<>();
    private final Map<Integer, List<TransactionRecord>> stored = new HashMap<>();

    private CoordinatorLoader<TransactionRecord> loader = new Loader();

    /** Puts another loader before that of the stored records, and returns it. */
    <L extends CoordinatorLoader<TransactionRecord>> L loadThrough(
            Function<CoordinatorLoader<TransactionRecord>, L> wrap) {
        L wrapped = wrap.apply(loader);
        loader = wrapped;
        return wrapped;
    }

    /** Lets a partition's log end here without a load. */
    void endAt(int partition, long offset) {
        logs.ends.put(partition, offset);
    }

    /** Sets the records that a partition loads. */
    void store(int partition, TransactionRecord... records) {
        stored.put(partition, List.of(records));
    }

    /** How many records have been appended to a partition. */
    long appended(int partition) {
        return logs.ends.getOrDefault(partition, 0L)
                - stored.getOrDefault(partition, List.of()).size();
    }

    /** Makes appends fail with this error. NONE lets them succeed again. */
    void refuseAppends(Errors error) {
        logs.error = error;
    }

    /** Stops the high watermarks, as a slow follower does. A partition that is loaded now has none. */
    void pauseFollowers() {
        logs.areFollowersPaused = true;
    }

    /** Commits everything that a partition has, and all later appends. */
    void resumeFollowers(int partition) {
        logs.areFollowersPaused = false;
        logs.commit(new TopicPartition(Topic.TRANSACTION_STATE_TOPIC_NAME, partition));
    }

    /** Lets the writes time out that wait for followers. */
    void timeOut() {
        timeouts.forEach(TimerTask::run);
        timeouts.clear();
    }

    /** Runs the next event. */
    void step() {
        events.waiting.remove().run();
    }

    /** Runs events until the queue is empty. */
    void run() {
        for (CoordinatorEvent event = events.waiting.poll(); event != null; event = events.waiting.poll()) {
            event.run();
        }
    }

    @Override
    public CoordinatorRuntime<TransactionCoordinatorShard, TransactionRecord> with(
            BiFunction<Integer, SnapshotRegistry, TransactionCoordinatorShard> shards) {
        return new CoordinatorRuntime.Builder<TransactionCoordinatorShard, TransactionRecord>()
                .withTime(Time.SYSTEM)
                .withTimer(Fake.of(
                        Timer.class,
                        (proxy, method, arguments) ->
                                method.getName().equals("add") ? timeouts.add((TimerTask) arguments[0]) : null))
                .withLogPrefix("")
                .withLogContext(new LogContext())
                .withEventProcessor(events)
                .withPartitionWriter(logs)
                .withLoader(loader)
                .withCoordinatorShardBuilderSupplier(() -> new CoordinatorRuntimeFactory.ShardBuilder(shards))
                .withWriteTimeout(Duration.ofSeconds(5))
                .withCoordinatorRuntimeMetrics(new CoordinatorRuntimeMetricsImpl(metrics, "test", false))
                .withCoordinatorMetrics(new CoordinatorRuntimeFactory.NoMetrics())
                .withSerializer(new TransactionRecordSerde())
                .withCompression(Compression.NONE)
                .withAppendLingerMs(OptionalInt.empty())
                .withExecutorService(Executors.newSingleThreadExecutor())
                .withCachedBufferMaxBytesSupplier(() -> 1_000_000)
                .build();
    }

    @Override
    public void close() {
        metrics.close();
    }

    private static final class Events implements CoordinatorEventProcessor {
        private final Deque<CoordinatorEvent> waiting = new ArrayDeque<>();

        @Override
        public void enqueueLast(CoordinatorEvent event) {
            waiting.addLast(event);
        }

        @Override
        public void enqueueFirst(CoordinatorEvent event) {
            waiting.addFirst(event);
        }

        @Override
        public void close() {}
    }

    private static final class Logs implements PartitionWriter {
        private final Map<Integer, Long> ends = new HashMap<>();
        private final Map<Integer, List<Listener>> listeners = new HashMap<>();
        private @Nullable Errors error;
        private boolean areFollowersPaused;

        @Override
        public void registerListener(TopicPartition partition, Listener listener) {
            listeners
                    .computeIfAbsent(partition.partition(), key -> new ArrayList<>())
                    .add(listener);
        }

        @Override
        public void deregisterListener(TopicPartition partition, Listener listener) {
            listeners.getOrDefault(partition.partition(), new ArrayList<>()).remove(listener);
        }

        @Override
        public LogConfig config(TopicPartition partition) {
            return new LogConfig(new Properties());
        }

        @Override
        public long append(
                TopicPartition partition, VerificationGuard guard, MemoryRecords records, short transactionVersion) {
            if (error != null && error != Errors.NONE) {
                throw error.exception();
            }
            long end = ends.getOrDefault(partition.partition(), 0L);
            for (Record ignored : records.records()) {
                end++;
            }
            ends.put(partition.partition(), end);
            if (!areFollowersPaused) {
                commit(partition);
            }
            return end;
        }

        void commit(TopicPartition partition) {
            for (Listener listener : listeners.getOrDefault(partition.partition(), List.of())) {
                listener.onHighWatermarkUpdated(partition, ends.get(partition.partition()));
            }
        }

        @Override
        public CompletableFuture<VerificationGuard> maybeStartTransactionVerification(
                TopicPartition partition, String transactionalId, long producerId, short epoch, int apiVersion) {
            return CompletableFuture.completedFuture(VerificationGuard.SENTINEL);
        }

        @Override
        public CompletableFuture<Void> deleteRecords(TopicPartition partition, long beforeOffset) {
            return CompletableFuture.completedFuture(null);
        }
    }

    private final class Loader implements CoordinatorLoader<TransactionRecord> {
        @Override
        public CompletableFuture<LoadSummary> load(
                TopicPartition partition, CoordinatorPlayback<TransactionRecord> shard) {
            long offset = 0;
            for (TransactionRecord record : stored.getOrDefault(partition.partition(), List.of())) {
                shard.replay(offset, -1, (short) -1, record);
                offset++;
                shard.updateLastWrittenOffset(offset);
                if (!logs.areFollowersPaused) {
                    shard.updateLastCommittedOffset(offset);
                }
            }
            logs.ends.put(partition.partition(), offset);
            return CompletableFuture.completedFuture(new LoadSummary(0, 0, 0, offset, 0));
        }

        @Override
        public void close() {}
    }
}
