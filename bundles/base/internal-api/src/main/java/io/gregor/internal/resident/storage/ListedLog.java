package io.gregor.internal.resident.storage;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.gregor.internal.storage.SegmentList;
import io.gregor.internal.storage.SegmentList.Segment;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.storage.internals.log.LogFileUtils;
import org.apache.kafka.storage.internals.log.LogSegment;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the list of {@link SegmentList#EXPECTED expected segments} of one log. Shared: any thread that may block. */
final class ListedLog {
    private static final Logger LOGGER = LoggerFactory.getLogger(ListedLog.class);

    private final UnifiedLog log;
    private final Object lock = new Object();

    @GuardedBy("lock")
    private List<Segment> written = List.of();

    /** The log as the last update saw it. */
    @GuardedBy("lock")
    private @Nullable State seen;

    @GuardedBy("lock")
    private List<Segment> described = List.of();

    /** Those of the described segments that cannot be listed yet. */
    @GuardedBy("lock")
    private final Set<Segment> withheld = new HashSet<>();

    @GuardedBy("lock")
    private boolean hasWarned;

    private record State(List<LogSegment> segments, boolean isActiveEmpty, long uploadedOffset) {}

    /** @param log its folder has no list */
    ListedLog(UnifiedLog log) {
        this.log = log;
    }

    /**
     * Afterwards, the file names no segment that the log had given up before this call.
     *
     * @param isLast whether nothing changes the log any more
     */
    void update(boolean isLast) {
        synchronized (lock) {
            File folder = log.dir();
            if ((written.isEmpty() && log.numberOfSegments() < 2) || isGivenUp(folder)) {
                return;
            }
            List<LogSegment> segments = log.logSegments();
            State now = new State(
                    segments,
                    segments.isEmpty() || segments.get(segments.size() - 1).size() == 0,
                    log.remoteLogEnabled() ? log.highestOffsetInRemoteStorage() : -1);
            if (isLast || !now.equals(seen)) {
                seen = now;
                described = describe(now);
                withheld.clear();
                withheld.addAll(described);
            }
            withheld.removeIf(one -> !hasNamesake(folder, one, isLast));
            List<Segment> next = new ArrayList<>(described);
            next.removeAll(withheld);
            write(folder, next);
        }
    }

    static boolean isGivenUp(File folder) {
        return folder.getName().endsWith("-delete") || folder.getName().endsWith("-stray");
    }

    private List<Segment> describe(State now) {
        List<Segment> filled = new ArrayList<>();
        List<LogSegment> all = now.segments();
        for (int i = 0; i < all.size(); i++) {
            boolean isActive = i + 1 == all.size();
            long end = isActive ? log.logEndOffset() : all.get(i + 1).baseOffset();
            int bytes = all.get(i).size();
            if (bytes > 0) {
                filled.add(new Segment(
                        all.get(i).baseOffset(), end, isActive ? 0 : bytes, end - 1 <= now.uploadedOffset()));
            }
        }
        return filled;
    }

    /**
     * The cleaner replaces a segment with one of the same name. If the log gives that up too, the deletion of the first
     * takes the file of the second, ahead of its turn. So the second is listed only when the first is gone.
     */
    private static boolean hasNamesake(File folder, Segment segment, boolean deletes) {
        File replaced = LogFileUtils.logFile(folder, segment.baseOffset(), LogFileUtils.DELETED_FILE_SUFFIX);
        return replaced.exists() && !(deletes && replaced.delete());
    }

    /** A list that lacks segments or bytes is still true, so only one that shrinks has to reach the disk. */
    @GuardedBy("lock")
    private void write(File folder, List<Segment> next) {
        if (next.equals(written)) {
            return;
        }
        Map<Long, Integer> kept = next.stream().collect(Collectors.toMap(Segment::baseOffset, Segment::bytes));
        boolean shrinks = written.stream().anyMatch(one -> kept.getOrDefault(one.baseOffset(), -1) < one.bytes());
        try {
            SegmentList.EXPECTED.write(folder.toPath(), next);
            if (shrinks) {
                Utils.flushDir(folder.toPath());
            }
            if (folder.equals(log.dir())) {
                written = next;
                hasWarned = false;
                return;
            }
            // The name may belong to a new log by now.
            withdraw(folder);
            shrinks = true;
        } catch (IOException fault) {
            warn(folder, fault);
        }
        if (shrinks && withdraw(log.dir())) {
            written = List.of();
        }
    }

    /** Needs no free space, so retention still frees a full disk. */
    @GuardedBy("lock")
    private boolean withdraw(File folder) {
        try {
            Files.deleteIfExists(SegmentList.EXPECTED.in(folder.toPath()));
            Utils.flushDir(folder.toPath());
            return true;
        } catch (IOException fault) {
            warn(folder, fault);
            return false;
        }
    }

    @GuardedBy("lock")
    private void warn(File folder, IOException fault) {
        if (!hasWarned && folder.equals(log.dir())) {
            hasWarned = true;
            LOGGER.warn(
                    "segments cannot be listed, so the next start may not notice a deleted one: directory={} reason={}",
                    folder,
                    fault.toString());
        }
    }
}
