package io.gregor.metadata.internal;

import java.util.Iterator;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.raft.Isolation;
import org.apache.kafka.raft.RaftLog;

/**
 * The last batch below a high watermark of the metadata log. Every later leader of the same quorum has it. Offsets and
 * epochs repeat in a quorum that was formatted anew, but the checksum, which covers the timestamps, does not. Immutable.
 *
 * @param offset the batch's last offset; without a checksum, the end offset of the snapshot that has replaced the batch
 */
record CommittedBatch(long offset, int epoch, OptionalLong checksum) {
    /** Returns nothing if the log has no record below this offset. May read from the disk. */
    static Optional<CommittedBatch> below(RaftLog log, long highWatermark) {
        if (highWatermark == 0) {
            return Optional.empty();
        }
        if (highWatermark <= log.startOffset()) {
            return log.earliestSnapshotId()
                    .map(id -> new CommittedBatch(id.offset(), id.epoch(), OptionalLong.empty()));
        }
        return Optional.of(of(log.read(highWatermark - 1, Isolation.UNCOMMITTED, 1)
                .records
                .batches()
                .iterator()
                .next()));
    }

    private static CommittedBatch of(RecordBatch batch) {
        return new CommittedBatch(batch.lastOffset(), batch.partitionLeaderEpoch(), OptionalLong.of(batch.checksum()));
    }

    /**
     * Whether a leader's response to a fetch at this offset and epoch shows that it never had this batch. A leader that
     * has deleted that part of its log can only show that its snapshot is a later one.
     */
    boolean isMissingIn(FetchResponseData.PartitionData response) {
        if (response.divergingEpoch().epoch() >= 0) {
            return true;
        }
        FetchResponseData.SnapshotId snapshot = response.snapshotId();
        if (snapshot.endOffset() >= 0) {
            return snapshot.endOffset() < offset || (snapshot.endOffset() > offset && snapshot.epoch() < epoch);
        }
        if (checksum.isEmpty()) {
            return false;
        }
        Iterator<? extends RecordBatch> batches =
                FetchResponse.recordsOrFail(response).batches().iterator();
        return !batches.hasNext() || !equals(of(batches.next()));
    }
}
