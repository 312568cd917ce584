package io.gregor.internal.replication;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.coordinator.common.runtime.CoordinatorLoader;
import org.apache.kafka.coordinator.common.runtime.CoordinatorLoaderImpl;
import org.apache.kafka.coordinator.common.runtime.CoordinatorPlayback;
import org.apache.kafka.coordinator.common.runtime.Deserializer;
import org.apache.kafka.storage.internals.log.UnifiedLog;

/**
 * Loads a coordinator's partition up to the end of its log, and reports only the latest load of each partition. Kafka's
 * runtime takes any result for that of its latest load. After a resignation and a new election, an earlier load would
 * activate half of the state, or fail the partition until the next election. Shared: any thread.
 *
 * @param <T> the coordinator's records
 */
public final class CoordinatorLogLoader<T> implements CoordinatorLoader<T> {
    private final CoordinatorLoader<T> kafka;
    private final Map<TopicPartition, CompletableFuture<LoadSummary>> latest = new ConcurrentHashMap<>();

    CoordinatorLogLoader(CoordinatorLoader<T> kafka) {
        this.kafka = kafka;
    }

    /** Starts the loader's thread. A load fails once this broker no longer leads the partition. */
    public static <T> CoordinatorLoader<T> of(Replicas replicas, Deserializer<T> records, int bufferBytes) {
        return new CoordinatorLogLoader<>(new CoordinatorLoaderImpl<>(
                Time.SYSTEM,
                replicas::log,
                partition -> replicas.log(partition)
                        .filter(log -> replicas.isLeader(partition))
                        .map(UnifiedLog::logEndOffset),
                records,
                bufferBytes,
                CoordinatorLoaderImpl.DEFAULT_COMMIT_INTERVAL_OFFSETS));
    }

    @Override
    public CompletableFuture<LoadSummary> load(TopicPartition partition, CoordinatorPlayback<T> coordinator) {
        CompletableFuture<LoadSummary> result = new CompletableFuture<>();
        latest.put(partition, result);
        var unused = kafka.load(partition, coordinator).whenComplete((summary, fault) -> {
            if (!latest.remove(partition, result)) {
                return;
            }
            if (fault == null) {
                result.complete(summary);
            } else {
                result.completeExceptionally(fault);
            }
        });
        return result;
    }

    @Override
    public void close() {
        Utils.closeQuietly(kafka, "coordinator loader");
    }
}
