package io.gregor.replication.internal.damage;

import io.gregor.internal.storage.IncompleteReplicas.Hole;
import io.gregor.replication.internal.partition.Partition;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.kafka.storage.internals.log.LogCleaner;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.jspecify.annotations.Nullable;

/**
 * Looks for missing segments while a log is verified. Its result is only shown, and changes nothing, so it may also count
 * a gap in the offsets, which proves no loss. Owned by the healer thread.
 */
final class HoleSearch {
    private String deletedFile = "";

    /** From the first offset that is missing to the last. */
    private @Nullable Hole gaps;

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
        if (!wasCompacted && offsets.next() < pinned.endOffset()) {
            wasCompacted = pinned.endOffset() <= cleanedOffset(pinned.partition());
            gaps = new Hole(gaps == null ? offsets.next() : gaps.offset(), pinned.endOffset());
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
        if (!deletedFile.isEmpty() || wasCompacted || gaps == null) {
            return deletedFile;
        }
        return "some or all are missing between offset=" + gaps.offset() + " and endOffset=" + gaps.endOffset()
                + "; unless the topic was once compacted, see docs/operate/recover.md#deleted-segment-files";
    }
}
