package io.gregor.replication.internal.damage;

import io.gregor.replication.internal.partition.Partition;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.storage.internals.log.LogFileUtils;
import org.apache.kafka.storage.internals.log.LogOffsetMetadata;
import org.apache.kafka.storage.internals.log.LogSegment;
import org.apache.kafka.storage.internals.log.UnifiedLog;

/**
 * A segment as it was at one moment. It is read without a lock, so what was read counts only if the segment is still
 * {@link #isCurrent current} afterwards. Immutable.
 *
 * @param bytes its size at that moment
 * @param endOffset the base offset of the next segment, or the log end offset
 */
record PinnedSegment(
        Partition partition, UnifiedLog log, long truncations, LogSegment segment, int bytes, long endOffset) {
    /** The segment was truncated, replaced or deleted, or the partition was handed over. */
    static final class OutdatedException extends IOException {
        private static final long serialVersionUID = 1;

        OutdatedException() {
            super("the segment has changed meanwhile");
        }
    }

    /** A change of files. */
    interface Change {
        void run() throws IOException;
    }

    /** The segment that holds the offset, or else the first one. Empty if the partition has no log. */
    static Optional<PinnedSegment> at(Partition partition, long offset) {
        partition.readLock().lock();
        try {
            UnifiedLog log = partition.log();
            if (log == null) {
                return Optional.empty();
            }
            LogOffsetMetadata end = log.logEndOffsetMetadata();
            LogSegment found = null;
            for (LogSegment segment : log.logSegments()) {
                if (found != null && segment.baseOffset() > offset) {
                    return Optional.of(new PinnedSegment(
                            partition, log, partition.truncations(), found, found.size(), segment.baseOffset()));
                }
                found = segment;
                if (segment.baseOffset() >= end.segmentBaseOffset) {
                    break;
                }
            }
            if (found == null) {
                return Optional.empty();
            }
            int bytes = found.baseOffset() == end.segmentBaseOffset ? end.relativePositionInSegment : 0;
            return Optional.of(
                    new PinnedSegment(partition, log, partition.truncations(), found, bytes, end.messageOffset));
        } finally {
            partition.readLock().unlock();
        }
    }

    TopicIdPartition id() {
        return new TopicIdPartition(partition.topicId(), partition.topicPartition());
    }

    long baseOffset() {
        return segment.baseOffset();
    }

    Path file() {
        return segment.log().file().toPath();
    }

    boolean isCurrent() {
        partition.readLock().lock();
        try {
            return partition.log() == log
                    && partition.truncations() == truncations
                    && log.logSegments(baseOffset(), baseOffset() + 1).contains(segment);
        } finally {
            partition.readLock().unlock();
        }
    }

    /** Runs a change that no truncation, move, deletion of the replica or hand-over can overlap. Appends continue. */
    void whileCurrent(Change change) throws IOException {
        partition.readLock().lock();
        try {
            if (!isCurrent()) {
                throw new OutdatedException();
            }
            change.run();
        } finally {
            partition.readLock().unlock();
        }
    }

    /** A name beside the segment that nothing else uses. Kafka's log loader removes such a file after a crash. */
    static String temporarySuffix() {
        return ".healing-" + Uuid.randomUuid() + LogFileUtils.DELETED_FILE_SUFFIX;
    }

    Path sibling(String suffix) {
        return LogFileUtils.logFile(log.dir(), baseOffset(), suffix).toPath();
    }
}
