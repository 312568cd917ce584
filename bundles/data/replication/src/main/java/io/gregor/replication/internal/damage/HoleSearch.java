package io.gregor.replication.internal.damage;

import io.gregor.replication.internal.partition.Partition;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.kafka.storage.internals.log.LogCleaner;
import org.apache.kafka.storage.internals.log.UnifiedLog;

/**
 * Looks for missing segments while a log is verified. Its result is only shown, and changes nothing, so it may also count
 * a gap in the offsets, which proves no loss. Owned by the healer thread.
 */
final class HoleSearch {
    private String deletedFile = "";
    private String gap = "";
    private boolean wasCompacted;

    /** Takes the next segment, which has no damage. */
    void check(PinnedSegment pinned, SegmentScan.Offsets offsets) {
        UnifiedLog log = pinned.log();
        wasCompacted |= log.config().compact || offsets.hasGaps();
        if (pinned.endOffset() <= log.logStartOffset()) {
            return;
        }
        Path file = pinned.file();
        if (deletedFile.isEmpty() && Files.notExists(file) && pinned.isCurrent() && file.equals(pinned.file())) {
            deletedFile = "file=" + file + " is deleted, and is readable only until the broker stops";
        }
        if (gap.isEmpty() && !wasCompacted && offsets.next() < pinned.endOffset()) {
            wasCompacted = pinned.endOffset() <= cleanedOffset(pinned.partition());
            gap = "no segment has those between offset=" + offsets.next() + " and endOffset=" + pinned.endOffset()
                    + "; unless the topic was once compacted, see docs/operate/recover.md#deleted-segment-files";
        }
    }

    /** The cleaner's checkpoint outlives a change of {@code cleanup.policy}. */
    private static long cleanedOffset(Partition partition) {
        LogCleaner cleaner = partition.broker().logs().manager().cleaner();
        return cleaner == null
                ? 0
                : cleaner.cleanerManager().allCleanerCheckpoints().getOrDefault(partition.topicPartition(), 0L);
    }

    /** Empty if nothing seems to be missing. */
    String evidence() {
        return deletedFile.isEmpty() && !wasCompacted ? gap : deletedFile;
    }
}
