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
 * Finds the segments that somebody has deleted from a log that is not loaded yet. Gaps in the offsets prove nothing,
 * since compaction leaves them too. Immutable. Used by the metadata loader thread.
 *
 * @param startOffset nobody misses the records before it
 */
record DeletedSegments(Path folder, long startOffset) {
    private static final Logger LOGGER = LoggerFactory.getLogger(DeletedSegments.class);

    /** The expected segments that have no file. Those at the beginning may be gone if remote storage has them. */
    List<Segment> sinceLastRun() {
        Optional<List<Segment>> expected = read(SegmentList.EXPECTED);
        if (expected.isEmpty()) {
            LOGGER.info("list of segments is torn, so a deleted segment would not be noticed: directory={}", folder);
        }
        return expected.orElse(List.of()).stream()
                .filter(one -> one.endOffset() > startOffset)
                .dropWhile(one -> one.isUploaded() && isGone(one))
                .filter(this::isGone)
                .toList();
    }

    private boolean isGone(Segment segment) {
        return Stream.of("", LogFileUtils.DELETED_FILE_SUFFIX, LogFileUtils.SWAP_FILE_SUFFIX)
                .allMatch(suffix -> Files.notExists(file(segment, suffix).toPath()));
    }

    private File file(Segment segment, String suffix) {
        return LogFileUtils.logFile(folder.toFile(), segment.baseOffset(), suffix);
    }

    /**
     * Notes all missing segments in the folder, because loading replaces the list of expected ones.
     *
     * @param known what an earlier start has found. Once the log may have been cut, no file counts as put back.
     */
    Optional<Hole> note(Optional<Replica> known) {
        List<Segment> missing = new ArrayList<>(sinceLastRun());
        known.ifPresent(replica -> noted().stream()
                .filter(one ->
                        replica.endOffset() == Replica.COPYING || file(one, "").length() == 0)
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
        if (sinceLastRun().isEmpty()) {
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
