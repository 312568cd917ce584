package io.gregor.metadata.internal;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Locale;
import java.util.Optional;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.raft.Isolation;
import org.apache.kafka.raft.LogOffsetMetadata;
import org.apache.kafka.raft.RaftLog;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the high watermark of the metadata log over a restart. Raft never truncates below it, but starts with none.
 * The file is not synced: it is used only if the log has the batch that it describes, and the log alone proves an
 * earlier offset. Owned by the Raft thread, and by the thread that opens or closes the log while that one does not run.
 */
final class CommittedOffset {
    static final String FILE_NAME = "committed-offset";

    private static final Logger LOGGER = LoggerFactory.getLogger(CommittedOffset.class);
    private static final long INTERVAL_MS = 10_000;
    private static final int OFFSET_DIGITS = 20;

    private final RaftLog log;
    private final Path folder;
    private long nextWriteMs = Long.MIN_VALUE;
    private long written;

    CommittedOffset(RaftLog log, Path folder) {
        this.log = log;
        this.folder = folder;
    }

    /** The offset in the file of this metadata log; 0 if the file is missing or damaged. */
    static long stored(Path folder) {
        String line = read(folder);
        return line.matches("0\\d{19} \\d{10} \\d{10}\n") ? Long.parseLong(line.substring(0, OFFSET_DIGITS)) : 0;
    }

    /** Raises the high watermark of a log that was just opened to what is known to be committed. */
    void restore() {
        long known = Math.max(
                log.startOffset(),
                log.latestSnapshotId().map(OffsetAndEpoch::offset).orElse(0L));
        long stored = stored(folder);
        if (stored > known && stored <= log.endOffset().offset() && line(stored).equals(Optional.of(read(folder)))) {
            known = stored;
        }
        log.updateHighWatermark(new LogOffsetMetadata(provenByLog(known)));
    }

    /** A controller becomes active, and writes metadata, only after the first batch of its epoch is committed. */
    private long provenByLog(long known) {
        long proven = known;
        long endOfLeaderChange = known;
        long next = known;
        long previous = -1;
        while (next > previous && next < log.endOffset().offset()) {
            previous = next;
            for (RecordBatch batch : log.read(next, Isolation.UNCOMMITTED, Integer.MAX_VALUE)
                    .records
                    .batches()) {
                next = batch.nextOffset();
                if (!batch.isControlBatch()) {
                    proven = endOfLeaderChange;
                } else if (ControlRecordType.parse(batch.iterator().next().key()) == ControlRecordType.LEADER_CHANGE) {
                    endOfLeaderChange = next;
                }
            }
        }
        return proven;
    }

    /** Calls {@link #write} at intervals. */
    void maybeWrite(long nowMs) {
        if (nowMs >= nextWriteMs) {
            nextWriteMs = nowMs + INTERVAL_MS;
            write();
        }
    }

    /** Overwrites the file in place, with a line of constant length. A failure only leaves an earlier offset. */
    void write() {
        try {
            long offset = log.highWatermark().offset();
            Optional<String> line = offset == written ? Optional.empty() : line(offset);
            if (line.isPresent()) {
                Files.writeString(
                        folder.resolve(FILE_NAME), line.get(), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                written = offset;
            }
        } catch (IOException | RuntimeException fault) {
            LOGGER.debug("committed offset cannot be written: folder={}", folder, fault);
        }
    }

    private Optional<String> line(long offset) {
        return CommittedBatch.below(log, offset)
                .map(batch -> String.format(
                        Locale.ROOT,
                        "%020d %010d %010d\n",
                        offset,
                        batch.epoch(),
                        batch.checksum().orElse(0)));
    }

    private static String read(Path folder) {
        try {
            return Files.readString(folder.resolve(FILE_NAME), StandardCharsets.US_ASCII);
        } catch (IOException missingOrDamaged) {
            return "";
        }
    }
}
