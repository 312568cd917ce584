package io.gregor.shell.internal.status;

import static io.gregor.internal.status.Condition.Level.CRITICAL;
import static io.gregor.internal.status.Condition.Level.WARNING;

import io.gregor.internal.status.Condition;
import io.gregor.internal.storage.DirectoryRow;
import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Judges the log directories of a broker. Immutable. */
final class DiskRules {
    /** The file system has not told its free space in time. */
    static final Condition SILENT = condition(
            WARNING, "", "a log directory is slow to tell its free space, so its disk may hang", "log 20 warn");

    private static final int FULL_PERCENT = 90;

    /** The default size of a segment. */
    private static final long LEAST_ROOM_BYTES = 1L << 30;

    private DiskRules() {}

    static boolean isFailed(DirectoryRow row) {
        return row.state().equals("failed");
    }

    static Condition failed(DirectoryRow row) {
        return condition(
                CRITICAL,
                row.path(),
                "log directory has failed, and its replicas are offline: directory=" + row.path()
                        + "; fix the cause that the node's log names, and restart the node",
                "log 20 error");
    }

    /**
     * Finds the disks that are nearly full. One on which the logs could still double is not, because other files have
     * filled it, as on a laptop. A failed disk is not asked, because it may hang.
     */
    static List<Condition> nearlyFull(List<DirectoryRow> rows, Function<String, File> disks) {
        List<Condition> found = new ArrayList<>();
        for (DirectoryRow row : rows.stream().filter(one -> !isFailed(one)).toList()) {
            File disk = disks.apply(row.path());
            long totalBytes = disk.getTotalSpace();
            long freeBytes = disk.getUsableSpace();
            int percent = totalBytes <= 0 ? 0 : (int) (100.0 * (double) (totalBytes - freeBytes) / (double) totalBytes);
            if (percent >= FULL_PERCENT && freeBytes < Math.max(LEAST_ROOM_BYTES, row.bytes())) {
                found.add(condition(
                        WARNING,
                        row.path(),
                        "disk is " + percent + "% full: directory=" + row.path()
                                + "; enlarge it, shorten a retention, or move replicas",
                        "log-dir:list"));
            }
        }
        return found;
    }

    private static Condition condition(Condition.Level level, String path, String text, String command) {
        return Condition.of(level, "disk", path, text, command);
    }
}
