package io.gregor.transactions.internal;

import io.gregor.engine.coordinator.CoordinatorLedger;
import io.gregor.internal.node.EngineThread;
import io.gregor.internal.replication.Replicas;
import io.gregor.internal.resident.coordinator.CoordinatorLogLoader;
import io.gregor.internal.resident.coordinator.CoordinatorWriter;
import java.time.Duration;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.concurrent.Executors;
import java.util.function.BiFunction;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;
import org.apache.kafka.coordinator.common.runtime.CoordinatorExecutor;
import org.apache.kafka.coordinator.common.runtime.CoordinatorLoader;
import org.apache.kafka.coordinator.common.runtime.CoordinatorMetrics;
import org.apache.kafka.coordinator.common.runtime.CoordinatorMetricsShard;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRuntime;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRuntimeMetrics;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRuntimeMetricsImpl;
import org.apache.kafka.coordinator.common.runtime.CoordinatorShardBuilder;
import org.apache.kafka.coordinator.common.runtime.CoordinatorTimer;
import org.apache.kafka.coordinator.common.runtime.MultiThreadedEventProcessor;
import org.apache.kafka.coordinator.group.GroupCoordinatorConfig;
import org.apache.kafka.coordinator.transaction.TransactionStateManagerConfig;
import org.apache.kafka.server.util.timer.Timer;
import org.apache.kafka.timeline.SnapshotRegistry;
import org.jspecify.annotations.Nullable;

/** Builds Kafka's coordinator runtime for the transactions of this broker. Immutable. */
public record CoordinatorRuntimeFactory(
        CoordinatorSettings settings, Metrics metrics, Timer timer, Replicas replicas, CoordinatorLedger ledger) {
    private static final int MAX_THREADS = 4;

    /** Creates the loader for {@link #build}, and starts its thread. */
    public CoordinatorLogLoader<TransactionRecord> loader() {
        return CoordinatorLogLoader.of(replicas, new TransactionRecordSerde(), settings.loadBufferBytes());
    }

    /**
     * Builds a runtime and starts its threads. Closing it closes everything it was built with. An append only waits for
     * events that are already queued, so a lone transaction does not linger.
     *
     * @param shards creates the shard for a partition of {@code __transaction_state}
     */
    public CoordinatorRuntime<TransactionCoordinatorShard, TransactionRecord> build(
            CoordinatorLoader<TransactionRecord> loader,
            BiFunction<Integer, SnapshotRegistry, TransactionCoordinatorShard> shards) {
        CoordinatorRuntimeMetrics measured =
                new CoordinatorRuntimeMetricsImpl(metrics, TransactionStateManagerConfig.METRICS_GROUP, false);
        LogContext log = new LogContext("[TransactionCoordinator id=" + settings.brokerId() + "] ");
        return new CoordinatorRuntime.Builder<TransactionCoordinatorShard, TransactionRecord>()
                .withTime(Time.SYSTEM)
                .withTimer(timer)
                .withLogPrefix(log.logPrefix())
                .withLogContext(log)
                .withEventProcessor(new MultiThreadedEventProcessor(
                        log, "transaction-log-manager-", threads(), Time.SYSTEM, measured))
                .withPartitionWriter(ledger.counting(new CoordinatorWriter(replicas, CoordinatorWriter.ACKS_ALL)))
                .withLoader(ledger.counting(loader, new TransactionRecordSerde()))
                .withCoordinatorShardBuilderSupplier(() -> new ShardBuilder(shards))
                .withWriteTimeout(Duration.ofMillis(settings.requestTimeoutMs()))
                .withCoordinatorRuntimeMetrics(measured)
                .withCoordinatorMetrics(new NoMetrics())
                .withSerializer(new TransactionRecordSerde())
                .withCompression(Compression.NONE)
                .withAppendLingerMs(OptionalInt.empty())
                .withExecutorService(
                        Executors.newSingleThreadExecutor(EngineThread.daemons("transaction-coordinator-background-")))
                .withCachedBufferMaxBytesSupplier(() -> GroupCoordinatorConfig.CACHED_BUFFER_MAX_BYTES_DEFAULT)
                .build();
    }

    private static int threads() {
        return Math.min(MAX_THREADS, Runtime.getRuntime().availableProcessors());
    }

    /** Builds a shard from its partition and snapshot registry. Owned by the runtime's event of the partition. */
    static final class ShardBuilder implements CoordinatorShardBuilder<TransactionCoordinatorShard, TransactionRecord> {
        private final BiFunction<Integer, SnapshotRegistry, TransactionCoordinatorShard> shards;
        private @Nullable SnapshotRegistry snapshots;
        private @Nullable TopicPartition partition;

        ShardBuilder(BiFunction<Integer, SnapshotRegistry, TransactionCoordinatorShard> shards) {
            this.shards = shards;
        }

        @Override
        public ShardBuilder withSnapshotRegistry(SnapshotRegistry registry) {
            snapshots = registry;
            return this;
        }

        @Override
        public ShardBuilder withTopicPartition(TopicPartition ofShard) {
            partition = ofShard;
            return this;
        }

        @Override
        public ShardBuilder withLogContext(LogContext log) {
            return this;
        }

        @Override
        public ShardBuilder withTime(Time time) {
            return this;
        }

        @Override
        public ShardBuilder withTimer(CoordinatorTimer<TransactionRecord> timer) {
            return this;
        }

        @Override
        public ShardBuilder withExecutor(CoordinatorExecutor<TransactionRecord> executor) {
            return this;
        }

        @Override
        public ShardBuilder withCoordinatorMetrics(CoordinatorMetrics metrics) {
            return this;
        }

        @Override
        public TransactionCoordinatorShard build() {
            return shards.apply(
                    Objects.requireNonNull(partition, "partition").partition(),
                    Objects.requireNonNull(snapshots, "snapshots"));
        }
    }

    /** Shards have no metrics. Immutable. */
    static final class NoMetrics extends CoordinatorMetrics {
        @Override
        public CoordinatorMetricsShard newMetricsShard(SnapshotRegistry snapshots, TopicPartition partition) {
            return new NoShardMetrics(partition);
        }

        @Override
        public void activateMetricsShard(CoordinatorMetricsShard shard) {}

        @Override
        public void deactivateMetricsShard(CoordinatorMetricsShard shard) {}

        @Override
        public void onUpdateLastCommittedOffset(TopicPartition partition, long offset) {}
    }

    private record NoShardMetrics(TopicPartition topicPartition) implements CoordinatorMetricsShard {
        @Override
        public void record(String sensorName) {}

        @Override
        public void record(String sensorName, double value) {}

        @Override
        public void commitUpTo(long offset) {}
    }
}
