package io.gregor.replication.internal.partition;

import java.io.IOException;
import java.util.OptionalLong;
import org.apache.kafka.storage.internals.log.LogSegment;
import org.apache.kafka.storage.internals.log.UnifiedLog;

/**
 * Finds what a power failure may have taken from the middle of a log. A rolled segment is flushed in the background, so
 * its end can be lost while the next segment survives. Log recovery does not notice that, and a fetch compares only the
 * ends of two logs. Compaction leaves such gaps too, so only a log that can be copied again may be cut at one. Immutable.
 */
public final class SegmentGaps {
    private SegmentGaps() {}

    /** The first offset that is missing between two segments, from the recovery point on. */
    public static OptionalLong first(UnifiedLog log) throws IOException {
        LogSegment previous = null;
        for (LogSegment segment : log.logSegments(log.recoveryPoint(), Long.MAX_VALUE)) {
            if (previous != null && previous.readNextOffset() < segment.baseOffset()) {
                return OptionalLong.of(previous.readNextOffset());
            }
            previous = segment;
        }
        return OptionalLong.empty();
    }
}
