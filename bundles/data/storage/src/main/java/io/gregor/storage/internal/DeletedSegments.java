package io.gregor.storage.internal;

import io.gregor.internal.storage.IncompleteReplicas.Hole;
import io.gregor.internal.storage.IncompleteReplicas.Replica;
import io.gregor.internal.storage.SegmentList;
import io.gregor.internal.storage.SegmentList.Segment;
import io.gregor.internal.storage.StorageFaultException;
import io.gregor.shared.disk.DiskAccess;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.storage.internals.log.LogFileUtils;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the segments that somebody has deleted or shortened in a log that is not loaded yet. Gaps in the offsets prove
 * nothing, since compaction leaves them too. Immutable. Used by the metadata loader thread.
 *
 * @param startOffset nobody misses the records before it
 * @param recoveryPoint a power failure can shorten the segments that end behind it
 */
record DeletedSegments(Path folder, long startOffset, long recoveryPoint) {
    private static final Logger LOGGER = LoggerFactory.getLogger(DeletedSegments.class);

    private List<Segment> expected() {
        Optional<List<Segment>> expected = read(SegmentList.EXPECTED);
        if (expected.isEmpty()) {
            LOGGER.info("list of segments is torn, so a deleted segment would not be noticed: directory={}", folder);
        }
        return expected.orElse(List.of()).stream()
                .filter(one -> one.endOffset() > startOffset)
                .toList();
    }

    /** Segments at the beginning may be gone if remote storage has them. */
    private List<Segment> missingOf(List<Segment> expected) {
        return expected.stream()
                .dropWhile(one -> one.isUploaded() && isGone(one))
                .filter(one -> isGone(one) || isShortened(one))
                .toList();
    }

    /**
     * The log leaves a renamed file for as long as the list has the old size: the segment's own if it is replaced, and
     * that of the next one if it is truncated.
     */
    private boolean isShortened(Segment segment) {
        File file = file(segment);
        return segment.endOffset() <= recoveryPoint
                && file.length() < segment.bytes()
                && file.exists()
                && !isRenamed(segment.baseOffset())
                && !isRenamed(segment.endOffset());
    }

    private boolean isGone(Segment segment) {
        return Files.notExists(file(segment).toPath()) && !isRenamed(segment.baseOffset());
    }

    private boolean isRenamed(long baseOffset) {
        return !Stream.of(LogFileUtils.DELETED_FILE_SUFFIX, LogFileUtils.SWAP_FILE_SUFFIX)
                .allMatch(suffix -> Files.notExists(LogFileUtils.logFile(folder.toFile(), baseOffset, suffix)
                        .toPath()));
    }

    private File file(Segment segment) {
        return LogFileUtils.logFile(folder.toFile(), segment.baseOffset());
    }

    /**
     * Notes all missing segments in the folder, because loading replaces the list of expected ones.
     *
     * @param known what an earlier start has found. Once the log may have been cut, no file counts as put back.
     */
    Optional<Hole> note(Optional<Replica> known) {
        List<Segment> expected = expected();
        for (Segment one : expected) {
            // An empty file would hide the segment's copy in remote storage.
            if (file(one).length() == 0 && isShortened(one)) {
                delete(file(one));
            }
        }
        List<Segment> missing = new ArrayList<>(missingOf(expected));
        List<Segment> earlier = known.isPresent() ? noted() : List.of();
        // Loading then rebuilds the indexes for what the file has now, and cuts a partial batch.
        Stream.concat(missing.stream(), earlier.stream())
                .filter(one -> file(one).exists())
                .forEach(one -> delete(LogFileUtils.offsetIndexFile(folder.toFile(), one.baseOffset())));
        known.ifPresent(replica -> earlier.stream()
                .filter(one ->
                        replica.endOffset() == Replica.COPYING || file(one).length() < Math.max(1, one.bytes()))
                .forEach(missing::add));
        List<Segment> sorted = missing.stream()
                .distinct()
                .sorted(Comparator.comparingLong(Segment::baseOffset))
                .toList();
        write(sorted);
        return sorted.isEmpty()
                ? Optional.empty()
                : Optional.of(new Hole(
                        sorted.get(0).baseOffset(),
                        sorted.get(sorted.size() - 1).endOffset()));
    }

    private static void delete(File file) {
        try {
            Files.deleteIfExists(file.toPath());
        } catch (IOException fault) {
            throw DiskAccess.explain(file.toPath(), fault);
        }
    }

    private List<Segment> noted() {
        return read(SegmentList.MISSING)
                .orElseThrow(() -> StorageFaultException.damaged(
                        SegmentList.MISSING.in(folder),
                        "has a wrong checksum",
                        "restore it, or move the folder away so that the replica is copied again"));
    }

    private Optional<List<Segment>> read(SegmentList list) {
        try {
            return list.read(folder);
        } catch (IOException fault) {
            throw DiskAccess.explain(list.in(folder), fault);
        }
    }

    private void write(List<Segment> missing) {
        try {
            SegmentList.MISSING.write(folder, missing);
        } catch (IOException fault) {
            throw DiskAccess.explain(SegmentList.MISSING.in(folder), fault);
        }
    }

    /** Renames a future log that lacks segments to {@code -stray}, since it would replace a whole log. */
    boolean setAsideIfAny(TopicPartition partition) {
        if (missingOf(expected()).isEmpty()) {
            return false;
        }
        Path stray = folder.resolveSibling(UnifiedLog.logStrayDirName(partition));
        try {
            Utils.atomicMoveWithFallback(folder, stray);
        } catch (IOException fault) {
            throw DiskAccess.explain(folder, fault);
        }
        LOGGER.warn(
                "move between log directories is cancelled, its copy lacks segment files: partition={} setAside={};"
                        + " start the move again",
                partition,
                stray);
        return true;
    }
}
