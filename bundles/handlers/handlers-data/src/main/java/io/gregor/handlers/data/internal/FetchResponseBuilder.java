package io.gregor.handlers.data.internal;

import io.gregor.internal.replication.Replicas.KnownLeader;
import io.gregor.internal.replication.Replicas.PartitionFetch;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.message.FetchResponseData.LeaderIdAndEpoch;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.server.FetchContext;
import org.apache.kafka.server.storage.log.FetchPartitionData;
import org.apache.kafka.storage.log.metrics.BrokerTopicStats;

/**
 * Builds one Fetch response: first the partitions that were read, then the refused ones. Owned by one thread at a time.
 */
@SuppressWarnings("NonApiType") // Kafka's fetch API requires a LinkedHashMap
public final class FetchResponseBuilder {
    /** The last version whose clients retry neither KAFKA_STORAGE_ERROR nor REPLICA_NOT_AVAILABLE. */
    private static final short NO_STORAGE_ERRORS = 5;

    /** The first version whose responses name the current leader. */
    private static final short LEADERS = 16;

    /** Kafka's session moves a partition to its end only if it sees records. These are never sent. */
    private static final MemoryRecords PLACEHOLDER = MemoryRecords.readableRecords(ByteBuffer.allocate(1));

    private final short version;
    private final FetchContext session;
    private final LeaderEndpoints leaders;
    private final LinkedHashMap<TopicIdPartition, PartitionData> refused = new LinkedHashMap<>();
    private final List<TopicIdPartition> moved = new ArrayList<>();
    private boolean prefersRecords;

    /** The session decides which partitions have changed and belong in the response. */
    public FetchResponseBuilder(short version, FetchContext session, LeaderEndpoints leaders) {
        this.version = version;
        this.session = session;
        this.leaders = leaders;
    }

    /** Refuses a partition. */
    public void refuse(TopicIdPartition partition, Errors error) {
        refused.put(partition, FetchResponse.partitionResponse(partition, known(error)));
    }

    /** Gives the other partitions of the session their turn before one whose records were read and then refused. */
    void moveToEnd(TopicIdPartition partition) {
        moved.add(partition);
    }

    /** If the response has any records, shows the partitions of an unavailable filter as empty, without an error. */
    void preferRecordsToRetries() {
        prefersRecords = true;
    }

    /** Returns the response data of all partitions. {@code read} has the same order as {@code requested}. */
    public LinkedHashMap<TopicIdPartition, PartitionData> partitions(
            List<PartitionFetch> requested, List<FetchPartitionData> read) {
        LinkedHashMap<TopicIdPartition, PartitionData> partitions = new LinkedHashMap<>();
        for (int i = 0; i < read.size(); i++) {
            TopicIdPartition partition = requested.get(i).partition();
            partitions.put(partition, partitionData(partition, read.get(i)));
        }
        partitions.putAll(refused);
        if (prefersRecords && read.stream().anyMatch(one -> one.records.sizeInBytes() > 0)) {
            partitions.values().stream()
                    .filter(one -> one.errorCode() == Errors.REPLICA_NOT_AVAILABLE.code())
                    .forEach(one -> one.setErrorCode(Errors.NONE.code()));
        }
        return partitions;
    }

    /** The size in bytes of a response with these partitions, for the fetch quota. */
    public int size(LinkedHashMap<TopicIdPartition, PartitionData> partitions) {
        return session.getResponseSize(partitions, version);
    }

    /** Builds the response with these partitions and updates the session. Only clients get the leaders' endpoints. */
    public FetchResponse response(LinkedHashMap<TopicIdPartition, PartitionData> partitions, boolean isFollower) {
        fillMoved(partitions, PLACEHOLDER);
        FetchResponse response =
                session.updateAndGenerateResponseData(partitions, isFollower ? List.of() : leaders.nodes());
        fillMoved(partitions, MemoryRecords.EMPTY);
        return response;
    }

    private void fillMoved(Map<TopicIdPartition, PartitionData> partitions, MemoryRecords records) {
        for (TopicIdPartition partition : moved) {
            Objects.requireNonNull(partitions.get(partition)).setRecords(records);
        }
    }

    /** Builds the empty response for a throttled client, without updating the session. */
    public FetchResponse throttled(int throttleTimeMs) {
        return session.getThrottledResponse(throttleTimeMs, leaders.nodes());
    }

    private PartitionData partitionData(TopicIdPartition partition, FetchPartitionData read) {
        PartitionData data = new PartitionData()
                .setPartitionIndex(partition.partition())
                .setErrorCode(known(read.error).code())
                .setHighWatermark(read.highWatermark)
                .setLastStableOffset(read.lastStableOffset.orElse(FetchResponse.INVALID_LAST_STABLE_OFFSET))
                .setLogStartOffset(read.logStartOffset)
                .setAbortedTransactions(read.abortedTransactions.orElse(null))
                .setRecords(read.records)
                .setPreferredReadReplica(read.preferredReadReplica.orElse(FetchResponse.INVALID_PREFERRED_REPLICA_ID));
        if (version >= LEADERS
                && (read.error == Errors.NOT_LEADER_OR_FOLLOWER || read.error == Errors.FENCED_LEADER_EPOCH)) {
            KnownLeader leader = leaders.of(partition.topicPartition());
            data.setCurrentLeader(
                    new LeaderIdAndEpoch().setLeaderId(leader.leaderId()).setLeaderEpoch(leader.leaderEpoch()));
        }
        read.divergingEpoch.ifPresent(data::setDivergingEpoch);
        return data;
    }

    private Errors known(Errors error) {
        return (error == Errors.KAFKA_STORAGE_ERROR || error == Errors.REPLICA_NOT_AVAILABLE)
                        && version <= NO_STORAGE_ERRORS
                ? Errors.NOT_LEADER_OR_FOLLOWER
                : error;
    }

    /** Updates the bytes-out metrics of the topics. */
    public static void recordBytesOut(
            BrokerTopicStats stats, boolean isFollower, List<PartitionFetch> requested, List<FetchPartitionData> read) {
        for (int i = 0; i < read.size(); i++) {
            int bytes = read.get(i).records.sizeInBytes();
            if (bytes > 0) {
                stats.updateBytesOut(
                        requested.get(i).partition().topic(), isFollower, read.get(i).isReassignmentFetch, bytes);
            }
        }
    }
}
