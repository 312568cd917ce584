package io.gregor.metadata.internal;

import io.gregor.shared.metadata.Recovery;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.apache.kafka.common.message.BeginQuorumEpochRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.VoteRequestData;
import org.apache.kafka.common.metadata.NoOpRecord;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.metadata.MetadataRecordSerde;
import org.apache.kafka.raft.Isolation;
import org.apache.kafka.raft.LeaderAndEpoch;
import org.apache.kafka.raft.RaftLog;

/** Keeps a recovered quorum apart from the quorum before the recovery, whose controllers may return. Shared: any thread. */
record RecoveryGuard(int nodeId, RaftLog log, Supplier<LeaderAndEpoch> leader, OwnQuorum quorum) {
    private static final int READ_BYTES = 1024 * 1024;

    /**
     * Returns the offset of the first change in this log that a recovery has not seen. The whole log counts, because the high watermark
     * of a restarted node lags behind what that node has applied.
     *
     * @param recoveredOffset where the log of the recovered quorum begins
     */
    static OptionalLong firstLostChange(RaftLog log, long recoveredOffset) {
        long endOffset = log.endOffset().offset();
        long next = endOffset - Recovery.position(endOffset) + Recovery.position(recoveredOffset);
        if (next < log.startOffset()) {
            return OptionalLong.of(next);
        }
        for (long previous = -1; next > previous && next < endOffset; ) {
            previous = next;
            for (RecordBatch batch :
                    log.read(next, Isolation.UNCOMMITTED, READ_BYTES).records.batches()) {
                if (!batch.isControlBatch() && hasChange(batch)) {
                    return OptionalLong.of(batch.baseOffset());
                }
                next = batch.nextOffset();
            }
        }
        return OptionalLong.empty();
    }

    private static boolean hasChange(RecordBatch batch) {
        for (Record record : batch) {
            ApiMessage message = MetadataRecordSerde.INSTANCE
                    .read(new ByteBufferAccessor(record.value()), record.valueSize())
                    .message();
            if (!(message instanceof NoOpRecord)) {
                return true;
            }
        }
        return false;
    }

    /** Whether Raft may see this request. A call with an earlier epoch is harmless, and its response leads the caller to the recovered quorum. */
    boolean admits(ApiMessage request) {
        long own = Recovery.count(log.endOffset().offset());
        LeaderAndEpoch now = leader.get();
        return switch (request) {
            case FetchRequestData fetch -> {
                if (now.isLeader(nodeId)
                        && quorum.clusterId().equals(fetch.clusterId())
                        && fetch.topics().stream()
                                .flatMap(topic -> topic.partitions().stream())
                                .anyMatch(partition -> Recovery.count(partition.fetchOffset()) > own)) {
                    quorum.superseded();
                }
                yield true;
            }
            case VoteRequestData vote ->
                vote.topics().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .noneMatch(call -> Recovery.count(call.lastOffset()) < own
                                && call.lastOffset() > 0
                                && call.replicaEpoch() > now.epoch());
            case BeginQuorumEpochRequestData begin ->
                own == 0
                        || begin.topics().stream()
                                .flatMap(topic -> topic.partitions().stream())
                                .noneMatch(call -> call.leaderEpoch() > now.epoch() && quorum.isOnlyVoter());
            default -> true;
        };
    }
}
