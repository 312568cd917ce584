package io.gregor.replication.internal.request;

import io.gregor.internal.storage.RemoteLogs;
import io.gregor.replication.internal.partition.BrokerContext;
import io.gregor.replication.internal.partition.Partitions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsTopicResponse;
import org.apache.kafka.server.purgatory.DelayedOperationPurgatory;
import org.apache.kafka.server.purgatory.DelayedRemoteListOffsets;
import org.apache.kafka.server.purgatory.ListOffsetsPartitionStatus;
import org.apache.kafka.server.purgatory.TopicPartitionOperationKey;
import org.apache.kafka.storage.internals.log.AsyncOffsetReader;

/**
 * Searches remote segments by timestamp (KIP-1075), on the remote log manager's threads. Requests wait in a purgatory,
 * which the manager checks after each search. Shared: any thread.
 */
public final class RemoteOffsetLookup {
    /** The name of its purgatory. */
    public static final String PURGATORY = "RemoteListOffsets";

    private final RemoteLogs remote;
    private final Partitions partitions;
    private final DelayedOperationPurgatory<DelayedRemoteListOffsets> purgatory;

    RemoteOffsetLookup(RemoteLogs remote, BrokerContext broker, Partitions partitions) {
        this.remote = remote;
        this.partitions = partitions;
        this.purgatory = broker.purgatories().newLeaderPurgatory(PURGATORY, broker.id(), 0);
        remote.manager().setDelayedOperationPurgatory(purgatory);
    }

    /**
     * The reader that starts searches. It throws {@link java.util.concurrent.RejectedExecutionException} if its queue
     * is full.
     */
    AsyncOffsetReader reader() {
        return remote.manager();
    }

    /**
     * Responds when all searches have finished.
     *
     * @param timeoutMs the maximum wait; 0 for {@code remote.list.offsets.request.timeout.ms}
     * @param found the result or the pending search of each partition
     */
    void await(
            long timeoutMs,
            short version,
            Map<TopicPartition, ListOffsetsPartitionStatus> found,
            Consumer<Collection<ListOffsetsTopicResponse>> done) {
        List<TopicPartitionOperationKey> keys = new ArrayList<>(found.size());
        found.keySet().forEach(partition -> keys.add(new TopicPartitionOperationKey(partition)));
        long waitMs = timeoutMs > 0 ? timeoutMs : remote.listOffsetsTimeoutMs();
        purgatory.tryCompleteElseWatch(
                new DelayedOffsetSearches(waitMs, version, found, partitions::require, done), keys);
    }
}
