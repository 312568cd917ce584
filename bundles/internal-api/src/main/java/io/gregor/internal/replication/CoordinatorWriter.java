package io.gregor.internal.replication;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.coordinator.common.runtime.PartitionWriter;
import org.apache.kafka.server.LogAppendResult;
import org.apache.kafka.server.common.RequestLocal;
import org.apache.kafka.storage.internals.log.AppendOrigin;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.apache.kafka.storage.internals.log.VerificationGuard;

/**
 * Appends a coordinator's non-transactional records to the partitions of this broker. The coordinator itself waits for
 * the high watermark. Shared: any thread.
 */
public class CoordinatorWriter implements PartitionWriter {
    /** Appends regardless of the size of the ISR. */
    public static final short ACKS_LEADER = 1;

    /** Rejects appends while the ISR is smaller than {@code min.insync.replicas}. */
    public static final short ACKS_ALL = -1;

    private final Replicas replicas;
    private final short requiredAcks;
    private final Map<TopicPartition, CommitRelay> relays = new ConcurrentHashMap<>();

    /**
     * Creates a writer.
     *
     * @param requiredAcks {@link #ACKS_LEADER} or {@link #ACKS_ALL}
     */
    public CoordinatorWriter(Replicas replicas, short requiredAcks) {
        this.replicas = replicas;
        this.requiredAcks = requiredAcks;
    }

    @Override
    public void registerListener(TopicPartition partition, Listener listener) {
        CommitRelay relay = new CommitRelay(replicas, listener);
        relays.put(partition, relay);
        replicas.watch(partition, relay);
        // Followers may have moved the high watermark since the loader read it, and it may not move again.
        replicas.log(partition).ifPresent(log -> relay.onHighWatermarkUpdated(partition, log.highWatermark()));
    }

    @Override
    public void deregisterListener(TopicPartition partition, Listener listener) {
        CommitRelay relay = relays.remove(partition);
        if (relay != null) {
            replicas.unwatch(partition, relay);
        }
    }

    @Override
    public LogConfig config(TopicPartition partition) {
        return log(partition).config();
    }

    @Override
    public long append(
            TopicPartition partition, VerificationGuard guard, MemoryRecords records, short transactionVersion) {
        CommitRelay relay = relays.get(partition);
        if (relay != null && relay.hasResigned()) {
            throw new NotLeaderOrFollowerException(
                    "leadership moved since the state was loaded: partition=" + partition);
        }
        TopicIdPartition target =
                new TopicIdPartition(log(partition).topicId().orElseThrow(() -> notHere(partition)), partition);
        LogAppendResult result = replicas.appendToLeaders(
                        requiredAcks,
                        true,
                        AppendOrigin.COORDINATOR,
                        Map.of(target, records),
                        RequestLocal.noCaching(),
                        Map.of(partition, guard),
                        transactionVersion)
                .get(target);
        if (result == null) {
            throw new IllegalStateException("append has no result: partition=" + target);
        }
        if (result.error() != Errors.NONE) {
            throw result.error().exception(result.errorMessage());
        }
        return result.logAppendSummary().lastOffset() + 1;
    }

    @Override
    public CompletableFuture<VerificationGuard> maybeStartTransactionVerification(
            TopicPartition partition, String transactionalId, long producerId, short producerEpoch, int apiVersion) {
        return CompletableFuture.completedFuture(VerificationGuard.SENTINEL);
    }

    @Override
    public CompletableFuture<Void> deleteRecords(TopicPartition partition, long beforeOffset) {
        return replicas.deleteRecordsBefore(partition, beforeOffset, true);
    }

    private UnifiedLog log(TopicPartition partition) {
        return replicas.log(partition).orElseThrow(() -> notHere(partition));
    }

    private static NotLeaderOrFollowerException notHere(TopicPartition partition) {
        return new NotLeaderOrFollowerException("partition has no online log here: partition=" + partition);
    }
}
