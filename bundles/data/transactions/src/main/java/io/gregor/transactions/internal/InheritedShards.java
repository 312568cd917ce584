package io.gregor.transactions.internal;

import io.gregor.internal.metadata.Coordinator;
import io.gregor.internal.resident.transactions.TransactionsState;
import java.util.HashSet;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.ToLongFunction;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.coordinator.common.runtime.CoordinatorLoader;
import org.apache.kafka.coordinator.common.runtime.CoordinatorPlayback;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.server.common.TransactionVersion;

/**
 * Loads a partition from what a predecessor has left, if nobody else can have written to it since, and otherwise from
 * its log. Shared: the metadata loader's thread elects; the runtime's threads load.
 *
 * <p>The loader of logs pairs each election with a load of its own, so it must not see the elections of an inherited
 * partition. It also keeps a late result from being taken for that of a later load. Here the first image waits
 * instead, until each result is in the runtime's queue. Every request is then queued behind it, so none gets
 * COORDINATOR_LOAD_IN_PROGRESS.
 */
public final class InheritedShards implements CoordinatorLoader<TransactionRecord> {
    private final Map<Integer, TransactionsState.Shard> left;
    private final Map<Integer, TransactionsState.Shard> toLoad = new ConcurrentHashMap<>();
    private final CoordinatorLoader<TransactionRecord> logs;
    private final ToLongFunction<TopicPartition> endOffsets;
    private final Time time;

    /** @param endOffsets gives the end offset of a partition's log; -1 without a log */
    public InheritedShards(
            Map<Integer, TransactionsState.Shard> left,
            CoordinatorLoader<TransactionRecord> logs,
            ToLongFunction<TopicPartition> endOffsets,
            Time time) {
        this.left = new ConcurrentHashMap<>(left);
        this.logs = logs;
        this.endOffsets = endOffsets;
        this.time = time;
    }

    /**
     * Returns the coordinator that all elections and resignations must go through.
     *
     * @param throughLogs the state manager behind the loader of logs
     * @param await waits for the runtime's threads, which only copy memory
     */
    public Coordinator before(
            TransactionStateManager stateManager, Coordinator throughLogs, Consumer<CompletableFuture<?>> await) {
        return left.isEmpty() ? throughLogs : new Elections(stateManager, throughLogs, await);
    }

    /** What the predecessor has left, until the first image has decided on it. */
    public Map<Integer, TransactionsState.Shard> unused() {
        return Map.copyOf(left);
    }

    @Override
    public CompletableFuture<LoadSummary> load(
            TopicPartition partition, CoordinatorPlayback<TransactionRecord> playback) {
        TransactionsState.Shard shard = toLoad.remove(partition.partition());
        if (shard == null) {
            return logs.load(partition, playback);
        }
        long startMs = time.milliseconds();
        shard.transactions()
                .forEach((id, state) -> playback.replay(
                        shard.endOffset() - 1,
                        RecordBatch.NO_PRODUCER_ID,
                        RecordBatch.NO_PRODUCER_EPOCH,
                        new TransactionRecord(id, state, TransactionVersion.TV_0)));
        // The writer reports the high watermark as soon as the partition is active.
        if (shard.endOffset() > 0) {
            playback.updateLastWrittenOffset(shard.endOffset());
        }
        return CompletableFuture.completedFuture(new LoadSummary(
                startMs, time.milliseconds(), 0, shard.transactions().size(), 0));
    }

    @Override
    public void close() {
        Utils.closeQuietly(logs, "coordinator loader");
    }

    /** Owned by the metadata loader's thread. */
    private final class Elections implements Coordinator {
        private final TransactionStateManager stateManager;
        private final Coordinator throughLogs;
        private final Consumer<CompletableFuture<?>> await;
        private final Set<Integer> inherited = new HashSet<>();
        private boolean hasFirstImage;

        Elections(TransactionStateManager stateManager, Coordinator throughLogs, Consumer<CompletableFuture<?>> await) {
            this.stateManager = stateManager;
            this.throughLogs = throughLogs;
            this.await = await;
        }

        @Override
        public void startup(IntSupplier partitions) {
            throughLogs.startup(partitions);
        }

        @Override
        public void onElection(int partition, int leaderEpoch) {
            TransactionsState.Shard shard = left.remove(partition);
            if (shard != null
                    && shard.leaderEpoch() == leaderEpoch
                    && shard.endOffset() == endOffsets.applyAsLong(TransactionStateManager.log(partition))) {
                toLoad.put(partition, shard);
                inherited.add(partition);
            }
            (inherited.contains(partition) ? stateManager : throughLogs).onElection(partition, leaderEpoch);
        }

        @Override
        public void onResignation(int partition, OptionalInt leaderEpoch) {
            inherited.remove(partition);
            throughLogs.onResignation(partition, leaderEpoch);
        }

        @Override
        public void onMetadataUpdate(MetadataDelta delta, MetadataImage image) {
            if (!hasFirstImage) {
                hasFirstImage = true;
                left.clear();
                await.accept(stateManager.queuedEvents());
            }
            throughLogs.onMetadataUpdate(delta, image);
        }
    }
}
