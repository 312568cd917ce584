package io.gregor.replication.internal.partition;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.OffsetOutOfRangeException;
import org.apache.kafka.common.message.DescribeProducersResponseData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData.EpochEndOffset;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.FileRecords.TimestampAndOffset;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.OffsetsForLeaderEpochResponse;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.server.replica.Replica;
import org.apache.kafka.server.storage.log.FetchIsolation;
import org.apache.kafka.server.storage.log.FetchParams;
import org.apache.kafka.storage.internals.log.AsyncOffsetReader;
import org.apache.kafka.storage.internals.log.FetchDataInfo;
import org.apache.kafka.storage.internals.log.LogOffsetSnapshot;
import org.apache.kafka.storage.internals.log.LogReadInfo;
import org.apache.kafka.storage.internals.log.OffsetResultHolder;
import org.apache.kafka.storage.internals.log.UnifiedLog;

/** Reads and offset lookups on one partition's log. Each read holds the partition's read lock. Immutable. */
public final class PartitionReads {
    private static final int UNCHECKED_EPOCH = RecordBatch.NO_PARTITION_LEADER_EPOCH;

    private PartitionReads() {}

    /**
     * The result of a follower's fetch.
     *
     * @param replica the follower's state at the time of the read; a leadership change may have replaced it since
     * @param fetchTimeMs the time before the read
     */
    public record FollowerRead(LogReadInfo read, Replica replica, long fetchTimeMs) {}

    /** Reads records as a slice of the log's files, or throws the error for the client. */
    public static LogReadInfo read(
            Partition partition,
            FetchParams params,
            FetchRequest.PartitionData request,
            int maxBytes,
            boolean minOneMessage) {
        partition.readLock().lock();
        try {
            int leaderEpoch = request.currentLeaderEpoch.orElse(UNCHECKED_EPOCH);
            UnifiedLog log = partition.logFor(leaderEpoch, needsLeader(partition, params));
            RemoteReplica follower =
                    params.isFromFollower() ? requireFollower(partition, params.replicaId, request) : null;
            long highWatermark = log.highWatermark();
            long start = log.logStartOffset();
            long end = log.logEndOffset();
            long lastStable = log.lastStableOffset();
            Optional<FetchResponseData.EpochEndOffset> diverging =
                    isInCurrentEpoch(partition, request, end) ? Optional.empty() : divergence(log, request, start, end);
            FetchDataInfo data;
            if (diverging.isPresent()) {
                data = FetchDataInfo.empty(request.fetchOffset);
            } else if (follower != null) {
                data = follower.tail().read(log, request.fetchOffset, maxBytes, minOneMessage);
            } else if (params.isolation == FetchIsolation.HIGH_WATERMARK
                    && partition.leadership().isLocal()) {
                data = partition.committedTail.read(
                        log, partition.leadership().leaderEpoch(), request.fetchOffset, maxBytes, minOneMessage);
            } else {
                data = log.read(request.fetchOffset, maxBytes, params.isolation, minOneMessage);
            }
            return new LogReadInfo(data, diverging, highWatermark, start, end, lastStable);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            partition.readLock().unlock();
        }
    }

    /**
     * A follower in controlled shutdown copies nothing more. Kafka lets it serve on, so a consumer that sends no leader
     * epoch gets neither records nor an error until the broker is gone.
     */
    public static boolean needsLeader(Partition partition, FetchParams params) {
        BrokerContext broker = partition.broker();
        return params.fetchOnlyLeader()
                || (params.isFromConsumer()
                        && !partition.leadership().isLocal()
                        && broker.metadata().isBrokerShuttingDown(broker.id()));
    }

    /** Reads as {@link #read} does, and finds the follower's state under the same lock. */
    public static FollowerRead readForFollower(
            Partition partition,
            FetchParams params,
            FetchRequest.PartitionData request,
            int maxBytes,
            boolean minOneMessage) {
        long fetchTimeMs = partition.broker().time().milliseconds();
        partition.readLock().lock();
        try {
            LogReadInfo read = read(partition, params, request, maxBytes, minOneMessage);
            return new FollowerRead(read, requireFollower(partition, params.replicaId, request), fetchTimeMs);
        } finally {
            partition.readLock().unlock();
        }
    }

    /** Returns the leader's state of a follower. Throws a retriable error for a follower that it does not know yet. */
    private static RemoteReplica requireFollower(
            Partition partition, int brokerId, FetchRequest.PartitionData request) {
        RemoteReplica replica = partition.replicas().remote(brokerId);
        if (replica == null) {
            Errors error = request.currentLeaderEpoch.isPresent()
                    ? Errors.UNKNOWN_LEADER_EPOCH
                    : Errors.NOT_LEADER_OR_FOLLOWER;
            throw error.exception("no replica of partition=" + partition.topicPartition() + " on broker " + brokerId
                    + " is known here: " + partition.replicas());
        }
        return replica;
    }

    /** Whether the last fetched record is of this leader's epoch, so that the logs cannot diverge. */
    private static boolean isInCurrentEpoch(Partition partition, FetchRequest.PartitionData request, long end) {
        Leadership leadership = partition.leadership();
        return leadership.isLocal()
                && request.lastFetchedEpoch.orElse(UNCHECKED_EPOCH) == leadership.leaderEpoch()
                && request.fetchOffset <= end;
    }

    /** The diverging epoch, if the fetcher's last fetched epoch ends earlier in this log (KIP-595). */
    private static Optional<FetchResponseData.EpochEndOffset> divergence(
            UnifiedLog log, FetchRequest.PartitionData request, long start, long end) {
        if (request.lastFetchedEpoch.isEmpty()) {
            return Optional.empty();
        }
        int fetchedEpoch = request.lastFetchedEpoch.get();
        Optional<OffsetAndEpoch> epochEnd = log.endOffsetForEpoch(fetchedEpoch);
        if (epochEnd.isEmpty()) {
            throw new OffsetOutOfRangeException("Could not determine the end offset of the last fetched epoch "
                    + fetchedEpoch + " from the request");
        }
        if (request.fetchOffset < start) {
            throw new OffsetOutOfRangeException("Received request for offset " + request.fetchOffset + " for partition "
                    + log.topicPartition() + ", but we only have log segments in the range " + start + " to " + end
                    + ".");
        }
        OffsetAndEpoch found = epochEnd.get();
        return found.epoch() < fetchedEpoch || found.offset() < request.fetchOffset
                ? Optional.of(new FetchResponseData.EpochEndOffset()
                        .setEpoch(found.epoch())
                        .setEndOffset(found.offset()))
                : Optional.empty();
    }

    /** Whether a delayed fetch would now get a diverging epoch. Within its epoch, a leader's log only grows. */
    public static boolean isDiverging(Partition partition, FetchRequest.PartitionData request) {
        if (request.lastFetchedEpoch.isEmpty()
                || (request.currentLeaderEpoch.isPresent()
                        && partition.leadership().isLocal())) {
            return false;
        }
        EpochEndOffset end = endOfEpoch(
                partition, request.currentLeaderEpoch.orElse(UNCHECKED_EPOCH), request.lastFetchedEpoch.get(), false);
        return end.errorCode() != Errors.NONE.code()
                || end.endOffset() == OffsetsForLeaderEpochResponse.UNDEFINED_EPOCH_OFFSET
                || end.leaderEpoch() == OffsetsForLeaderEpochResponse.UNDEFINED_EPOCH
                || end.leaderEpoch() < request.lastFetchedEpoch.get()
                || end.endOffset() < request.fetchOffset;
    }

    /** A snapshot of the log start offset, log end offset, high watermark and last stable offset. */
    public static LogOffsetSnapshot offsets(Partition partition, int currentLeaderEpoch, boolean onlyLeader) {
        partition.readLock().lock();
        try {
            return partition.logFor(currentLeaderEpoch, onlyLeader).fetchOffsetSnapshot();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            partition.readLock().unlock();
        }
    }

    /** The end offset of a leader epoch, or of the latest epoch before it. */
    public static EpochEndOffset endOfEpoch(
            Partition partition, int currentLeaderEpoch, int leaderEpoch, boolean onlyLeader) {
        EpochEndOffset response =
                new EpochEndOffset().setPartition(partition.topicPartition().partition());
        partition.readLock().lock();
        try {
            partition
                    .logFor(currentLeaderEpoch, onlyLeader)
                    .endOffsetForEpoch(leaderEpoch)
                    .ifPresent(found -> response.setLeaderEpoch(found.epoch()).setEndOffset(found.offset()));
        } catch (ApiException e) {
            response.setErrorCode(Errors.forException(e).code());
        } finally {
            partition.readLock().unlock();
        }
        return response;
    }

    /**
     * Finds the first offset that is not older than a timestamp, or a special offset. The result also has the client's
     * last fetchable offset, and the error to return while a new leader's high watermark lags.
     *
     * @param remote searches remote segments on its own threads; empty without remote storage
     */
    public static OffsetResultHolder offsetForTimestamp(
            Partition partition,
            long timestamp,
            FetchIsolation isolation,
            int currentLeaderEpoch,
            boolean onlyLeader,
            Optional<AsyncOffsetReader> remote) {
        partition.readLock().lock();
        try {
            UnifiedLog log = partition.logFor(currentLeaderEpoch, onlyLeader);
            if (isEarliest(timestamp)) {
                return log.fetchOffsetByTimestamp(timestamp, remote);
            }
            long visibleEnd = visibleEnd(log, isolation);
            Optional<ApiException> lagging = lagging(partition, log, isolation);
            if (timestamp == ListOffsetsRequest.LATEST_TIMESTAMP) {
                if (lagging.isPresent()) {
                    throw lagging.get();
                }
                int leaderEpoch = partition.leadership().leaderEpoch();
                return new OffsetResultHolder(
                        new TimestampAndOffset(RecordBatch.NO_TIMESTAMP, visibleEnd, Optional.of(leaderEpoch)));
            }
            OffsetResultHolder holder = TimeSearch.find(log, timestamp, remote);
            holder.maybeOffsetsError(lagging);
            holder.lastFetchableOffset(Optional.of(visibleEnd));
            return holder;
        } finally {
            partition.readLock().unlock();
        }
    }

    private static boolean isEarliest(long timestamp) {
        return timestamp == ListOffsetsRequest.EARLIEST_TIMESTAMP
                || timestamp == ListOffsetsRequest.EARLIEST_LOCAL_TIMESTAMP;
    }

    private static long visibleEnd(UnifiedLog log, FetchIsolation isolation) {
        return switch (isolation) {
            case LOG_END -> log.logEndOffset();
            case HIGH_WATERMARK -> log.highWatermark();
            case TXN_COMMITTED -> log.lastStableOffset();
        };
    }

    /**
     * The error while the high watermark is below the epoch's start offset: the previous leader's may have been higher.
     */
    private static Optional<ApiException> lagging(Partition partition, UnifiedLog log, FetchIsolation isolation) {
        Leadership leadership = partition.leadership();
        if (isolation == FetchIsolation.LOG_END || leadership.epochStartOffset() <= log.highWatermark()) {
            return Optional.empty();
        }
        return Optional.of(Errors.OFFSET_NOT_AVAILABLE.exception("Failed to fetch offsets for partition "
                + partition.topicPartition() + " with leader epoch " + leadership.leaderEpoch()
                + " as this partition's high watermark (" + log.highWatermark()
                + ") is lagging behind the start offset from the beginning of this epoch ("
                + leadership.epochStartOffset() + ")."));
    }

    /** The producers that this replica knows. */
    public static DescribeProducersResponseData.PartitionResponse producers(Partition partition) {
        DescribeProducersResponseData.PartitionResponse response = new DescribeProducersResponseData.PartitionResponse()
                .setPartitionIndex(partition.topicPartition().partition());
        UnifiedLog log = partition.log();
        return log == null
                ? response.setErrorCode(Errors.NOT_LEADER_OR_FOLLOWER.code())
                : response.setActiveProducers(log.activeProducers());
    }
}
