package io.gregor.replication.internal.partition;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.server.storage.log.FetchIsolation;
import org.apache.kafka.storage.internals.log.FetchDataInfo;
import org.apache.kafka.storage.internals.log.LogOffsetMetadata;
import org.apache.kafka.storage.internals.log.LogSegment;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.jspecify.annotations.Nullable;

/**
 * Reads a leader's log for one follower. A follower that keeps up asks for the offset at which the log ended at its
 * previous fetch. That position is remembered, which saves the index lookup and one system call for each batch since
 * the index entry. It stays valid because a leader's active segment is neither truncated nor compacted. Shared: any
 * thread that holds the partition's read lock.
 */
final class LogTail {
    /** Records up to this size are read at once. Sending a slice of the file costs one more system call. */
    private static final int COPIED_BYTES = 4096;

    private volatile @Nullable End previous;

    /** A position belongs to one log: a move between directories replaces the log. */
    private record End(UnifiedLog log, LogOffsetMetadata position) {}

    /** Returns what {@link UnifiedLog#read} returns up to the log end offset. */
    FetchDataInfo read(UnifiedLog log, long offset, int maxBytes, boolean minOneMessage) throws IOException {
        End from = previous;
        LogOffsetMetadata end = log.logEndOffsetMetadata();
        previous = new End(log, end);
        if (offset == end.messageOffset) {
            return new FetchDataInfo(end, MemoryRecords.EMPTY);
        }
        FetchDataInfo tail = from != null && from.log() == log && from.position().messageOffset == offset
                ? between(log, from.position(), end, maxBytes, COPIED_BYTES)
                : null;
        return tail != null ? tail : log.read(offset, maxBytes, FetchIsolation.LOG_END, minOneMessage);
    }

    /** Null unless all records are in the active segment and fit. Up to {@code copiedBytes} are read at once. */
    static @Nullable FetchDataInfo between(
            UnifiedLog log, LogOffsetMetadata from, LogOffsetMetadata end, int maxBytes, int copiedBytes) {
        LogSegment segment = log.activeSegment();
        int bytes = end.relativePositionInSegment - from.relativePositionInSegment;
        if (from.segmentBaseOffset != segment.baseOffset()
                || !from.onSameSegment(end)
                || bytes <= 0
                || bytes > maxBytes
                || from.messageOffset < log.logStartOffset()) {
            return null;
        }
        if (bytes > copiedBytes) {
            return new FetchDataInfo(from, segment.log().slice(from.relativePositionInSegment, bytes));
        }
        try {
            ByteBuffer copy = ByteBuffer.allocate(bytes);
            segment.log().readInto(copy, from.relativePositionInSegment);
            return new FetchDataInfo(from, MemoryRecords.readableRecords(copy));
        } catch (IOException reportedByTheLogsOwnRead) {
            return null;
        }
    }
}
