package io.gregor.internal.storage;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.storage.internals.log.UnifiedLog;

/**
 * The records that are about to be cut from a log. Immutable; any thread that may block.
 *
 * @param segment the file that will be truncated
 * @param position where, in bytes
 * @param later the segment files that will be deleted
 */
public record LogEnd(TopicPartition partition, Path segment, long position, List<Path> later) {
    /**
     * Keeps the records in a new {@code -stray} folder beside the log. Copies part of one segment, and links the others;
     * a file system without hard links gets copies of those too.
     *
     * @return the folder, or why it lacks records, as {@code key=value} for a log line
     */
    public String setAside() {
        Path log = Objects.requireNonNull(segment.toAbsolutePath().getParent());
        Path stray = log.resolveSibling(UnifiedLog.logStrayDirName(partition));
        try {
            copy(segment, position, stray);
            for (Path file : later) {
                try {
                    Files.createLink(stray.resolve(file.getFileName()), file);
                } catch (IOException | UnsupportedOperationException noLinks) {
                    copy(file, 0, stray);
                }
            }
            Utils.flushDir(stray);
            Utils.flushDir(log.getParent());
            return "keptIn=" + stray;
        } catch (IOException fault) {
            return "notKept=" + fault;
        }
    }

    private static void copy(Path file, long position, Path folder) throws IOException {
        long bytes = Files.size(file) - position;
        // a disk that fills up takes all its partitions offline
        if (file.toFile().getUsableSpace() < 2 * bytes) {
            throw new IOException("no space for " + bytes + " bytes of " + file);
        }
        Path target = Files.createDirectories(folder).resolve(file.getFileName());
        try (FileChannel from = FileChannel.open(file);
                FileChannel to = FileChannel.open(target, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            long next = position;
            while (next < from.size()) {
                next += from.transferTo(next, from.size() - next, to);
            }
            to.force(true);
        }
    }
}
