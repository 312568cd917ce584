package io.gregor.internal.logs;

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
     * Keeps the records in a new {@code -stray} folder beside the log. Copies at most one segment, and links the others.
     *
     * @return the folder, or why there is none, as {@code key=value} for a log line
     */
    public String setAside() {
        Path log = Objects.requireNonNull(segment.toAbsolutePath().getParent());
        Path stray = log.resolveSibling(UnifiedLog.logStrayDirName(partition));
        try {
            long bytes = Files.size(segment) - position;
            // a disk that fills up takes all its partitions offline
            if (log.toFile().getUsableSpace() < 2 * bytes) {
                return "notKept=no space for " + bytes + " bytes";
            }
            Files.createDirectory(stray);
            copyFromPosition(stray.resolve(segment.getFileName()));
            for (Path file : later) {
                Files.createLink(stray.resolve(file.getFileName()), file);
            }
            Utils.flushDir(stray);
            Utils.flushDir(log.getParent());
            return "keptIn=" + stray;
        } catch (IOException | UnsupportedOperationException fault) {
            return "notKept=" + fault;
        }
    }

    private void copyFromPosition(Path target) throws IOException {
        try (FileChannel from = FileChannel.open(segment);
                FileChannel to = FileChannel.open(target, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            long next = position;
            while (next < from.size()) {
                next += from.transferTo(next, from.size() - next, to);
            }
            to.force(true);
        }
    }
}
