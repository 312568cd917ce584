package io.gregor.replication.internal.partition;

import java.io.IOException;
import org.apache.kafka.server.storage.log.FetchIsolation;
import org.apache.kafka.storage.internals.log.FetchDataInfo;
import org.apache.kafka.storage.internals.log.LogOffsetMetadata;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.jspecify.annotations.Nullable;

/**
 * A {@link LogTail} for all consumers of a leader. One that keeps up asks for a recent high watermark, so the last two
 * are remembered with their positions. Shared: any thread that holds the partition's read lock; a race only forgets one.
 */
final class CommittedTail {
    private volatile @Nullable Seen seen;

    /** The log may be truncated between two leader epochs. */
    private record Seen(UnifiedLog log, int leaderEpoch, LogOffsetMetadata earlier, LogOffsetMetadata latest) {}

    /** Returns what {@link UnifiedLog#read} returns up to the high watermark. */
    FetchDataInfo read(UnifiedLog log, int leaderEpoch, long offset, int maxBytes, boolean minOneMessage)
            throws IOException {
        LogOffsetMetadata end = log.fetchOffsetSnapshot().highWatermark();
        Seen before = seen;
        if (before == null || before.log() != log || before.leaderEpoch() != leaderEpoch) {
            before = new Seen(log, leaderEpoch, end, end);
            seen = before;
        } else if (before.latest().messageOffset < end.messageOffset) {
            seen = new Seen(log, leaderEpoch, before.latest(), end);
        }
        LogOffsetMetadata from = before.latest().messageOffset == offset ? before.latest() : before.earlier();
        FetchDataInfo tail = from.messageOffset == offset && offset < end.messageOffset
                ? LogTail.between(log, from, end, maxBytes, 0)
                : null;
        return tail != null ? tail : log.read(offset, maxBytes, FetchIsolation.HIGH_WATERMARK, minOneMessage);
    }
}
