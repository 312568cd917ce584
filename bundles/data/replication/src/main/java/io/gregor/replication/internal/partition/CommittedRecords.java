package io.gregor.replication.internal.partition;

import io.gregor.internal.storage.LogEnd;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.record.internal.FileRecords;
import org.apache.kafka.storage.internals.log.LogSegment;
import org.apache.kafka.storage.internals.log.UnifiedLog;

/**
 * Keeps the committed records that a follower must drop because its leader lacks them. They may be the only copy, and
 * nobody need have wanted that: the controller elects the last leader by itself, even if that has lost power. Immutable.
 */
final class CommittedRecords {
    private CommittedRecords() {}

    /**
     * Sets the records from this offset on aside, unless the topic's settings prefer availability to them. The caller
     * holds the partition's write lock.
     *
     * @return what became of them, as {@code key=value} for a log line
     */
    static String setAside(UnifiedLog log, long offset) throws IOException {
        if (log.config().uncleanLeaderElectionEnable) {
            return "notKept=unclean.leader.election.enable=true";
        }
        List<LogSegment> segments = List.copyOf(log.logSegments(offset, Long.MAX_VALUE));
        LogSegment first = segments.get(0);
        FileRecords.LogOffsetPosition cut = first.translateOffset(Math.max(offset, first.baseOffset()));
        List<Path> later = segments.stream().skip(1).map(CommittedRecords::file).toList();
        return new LogEnd(log.topicPartition(), file(first), cut == null ? first.size() : cut.position, later)
                .setAside();
    }

    private static Path file(LogSegment segment) {
        return segment.log().file().toPath();
    }
}
