package io.gregor.replication.internal.fetcher;

import com.yammer.metrics.core.Meter;
import io.gregor.internal.storage.IncompleteReplicas.Hole;
import io.gregor.internal.storage.RemoteLogs;
import io.gregor.replication.internal.partition.FollowerLog;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Function;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.errors.OffsetNotAvailableException;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.server.common.CheckpointFile;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.server.log.remote.storage.RemoteLogSegmentMetadata;
import org.apache.kafka.server.log.remote.storage.RemoteStorageException;
import org.apache.kafka.server.log.remote.storage.RemoteStorageManager;
import org.apache.kafka.server.log.remote.storage.RemoteStorageManager.IndexType;
import org.apache.kafka.storage.internals.checkpoint.LeaderEpochCheckpointFile;
import org.apache.kafka.storage.internals.log.EpochEntry;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.apache.kafka.storage.log.metrics.BrokerTopicMetrics;
import org.apache.kafka.storage.log.metrics.BrokerTopicStats;

/**
 * Moves the end of a follower's log to an offset that the leader has on its disk. Owned by the fetcher thread, which
 * waits for the leader and for remote storage meanwhile.
 */
final class OffsetReset {
    private static final short PENDING_UPLOAD_VERSION = 11;
    private static final int EPOCH_FILE_VERSION = 0;

    private final FetcherContext context;
    private final LeaderEndPoint leader;
    private final FollowerLog log;
    private final TopicPartition partition;

    OffsetReset(FetcherContext context, LeaderEndPoint leader, FollowerLog log) {
        this.context = context;
        this.leader = leader;
        this.log = log;
        this.partition = log.partition().topicPartition();
    }

    /** The leader's log ends earlier after an unclean election, or starts later after retention. */
    void outOfRange() throws IOException {
        long end = log.position().endOffset();
        long leaderEnd = listOffset(ListOffsetsRequest.LATEST_TIMESTAMP).offset();
        if (leaderEnd < end) {
            log.truncateTo(leaderEnd);
        } else if (skipsUploadedSegments()) {
            movedToTieredStorage();
        } else {
            long leaderStart = listOffset(ListOffsetsRequest.EARLIEST_TIMESTAMP).offset();
            if (leaderStart > end) {
                log.truncateFullyAndStartAt(leaderStart);
            }
        }
    }

    /**
     * Prepares a log with a hole for its first fetch. Only a response proves that the elected leader is not incomplete
     * too. Committed records that it lacks are set aside first, as after any election.
     */
    void closeHole(Hole hole) throws IOException {
        long leaderStart = listOffset(ListOffsetsRequest.EARLIEST_TIMESTAMP).offset();
        FollowerLog.Position before;
        do {
            before = log.position();
            OffsetAndEpoch end = leader.endOfEpoch(partition, log.leaderEpoch(), before.lastEpoch());
            if (end.offset() < 0) {
                log.truncateTo(listOffset(ListOffsetsRequest.LATEST_TIMESTAMP).offset());
            } else {
                log.truncateDivergence(end.epoch(), end.offset());
            }
        } while (!log.position().equals(before));
        log.closeHole(hole, leaderStart);
    }

    /** Skips the remote records, and takes their epochs and producers from remote storage (KIP-405). */
    void movedToTieredStorage() throws IOException {
        long leaderStart = listOffset(ListOffsetsRequest.EARLIEST_TIMESTAMP).offset();
        OffsetAndEpoch first = firstToCopy();
        if (first.offset() <= leaderStart) {
            log.truncateFullyAndStartAt(leaderStart);
            return;
        }
        int epoch = epochBefore(first);
        count(BrokerTopicMetrics::buildRemoteLogAuxStateRequestRate);
        try {
            startAfterSegmentWith(first.offset() - 1, epoch, leaderStart);
        } catch (FollowerLog.RevokedException | KafkaStorageException local) {
            throw local;
        } catch (RemoteStorageException | IOException | RuntimeException e) {
            count(BrokerTopicMetrics::failedBuildRemoteLogAuxStateRate);
            throw new OffsetNotAvailableException("remote storage could not be read: " + e);
        }
    }

    /** A new replica may also skip the segments that are both local and remote on the leader (KIP-1023). */
    private boolean skipsUploadedSegments() {
        UnifiedLog own = log.partition().log();
        return context.config().fromLastTieredOffset()
                && own != null
                && own.remoteLogEnabled()
                && own.logEndOffset() == 0
                && context.broker().metadata().metadataVersion().listOffsetRequestVersion() >= PENDING_UPLOAD_VERSION;
    }

    private OffsetAndEpoch firstToCopy() throws IOException {
        if (skipsUploadedSegments()) {
            OffsetAndEpoch pending = listOffset(ListOffsetsRequest.EARLIEST_PENDING_UPLOAD_TIMESTAMP);
            if (pending.offset() >= 0) {
                return pending;
            }
        }
        return listOffset(ListOffsetsRequest.EARLIEST_LOCAL_TIMESTAMP);
    }

    /** The leader epoch of the record before this one. */
    private int epochBefore(OffsetAndEpoch next) throws IOException {
        if (next.epoch() <= 0) {
            return 0;
        }
        OffsetAndEpoch previous = leader.endOfEpoch(partition, log.leaderEpoch(), next.epoch() - 1);
        return previous.offset() >= next.offset() ? previous.epoch() : next.epoch();
    }

    private void startAfterSegmentWith(long offset, int epoch, long leaderStart)
            throws RemoteStorageException, IOException {
        RemoteLogs remote = context.broker().remote();
        if (remote == null) {
            throw new RemoteStorageException("set remote.log.storage.system.enable=true on this broker too");
        }
        RemoteLogSegmentMetadata segment = remote.manager()
                .fetchRemoteLogSegmentMetadata(partition, epoch, offset)
                .orElseThrow(() ->
                        new RemoteStorageException("no segment is known yet for offset=" + offset + " epoch=" + epoch));
        RemoteStorageManager storage = remote.manager().storageManager();
        try (BufferedReader epochFile = new BufferedReader(new InputStreamReader(
                        storage.fetchIndex(segment, IndexType.LEADER_EPOCH), StandardCharsets.UTF_8));
                InputStream producers = storage.fetchIndex(segment, IndexType.PRODUCER_SNAPSHOT)) {
            List<EpochEntry> epochs = new CheckpointFile.CheckpointReadBuffer<>(
                            segment.remoteLogSegmentId().toString(),
                            epochFile,
                            EPOCH_FILE_VERSION,
                            LeaderEpochCheckpointFile.FORMATTER)
                    .read();
            log.startAfterRemoteSegment(segment.endOffset() + 1, leaderStart, epochs, producers.readAllBytes());
        }
    }

    private void count(Function<BrokerTopicMetrics, Meter> meter) {
        if (context.broker().remote() != null) {
            BrokerTopicStats stats = context.broker().logs().topicStats();
            meter.apply(stats.topicStats(partition.topic())).mark();
            meter.apply(stats.allTopicsStats()).mark();
        }
    }

    private OffsetAndEpoch listOffset(long timestamp) throws IOException {
        return leader.listOffset(partition, log.leaderEpoch(), timestamp);
    }
}
