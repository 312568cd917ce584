package io.gregor.internal.resident.storage;

import io.gregor.internal.storage.LogEnd;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.record.internal.FileRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.storage.internals.log.LogFileUtils;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Kafka's recovery takes any damaged batch for the end of what a crash has left, and cuts there. Below the recovery point
 * that is wrong, since the records were on the disk. This sets them aside first. Immutable; a recovery thread.
 *
 * @param folder a log that is about to be loaded
 */
record DamageBeforeRecovery(TopicPartition partition, File folder, long recoveryPoint, boolean wasClosedCleanly) {
    private static final Logger LOGGER = LoggerFactory.getLogger(DamageBeforeRecovery.class);

    /** Recovery reads a segment that has no index and, after a crash, the one with the recovery point. */
    void setAside() throws IOException {
        if (!folder.getName().equals(UnifiedLog.logDirName(partition))) {
            return;
        }
        List<Path> segments = Stream.ofNullable(folder.listFiles(LogFileUtils::isLogFile))
                .flatMap(Arrays::stream)
                .map(File::toPath)
                .sorted()
                .toList();
        for (int i = 0; i < segments.size() && baseOffset(segments.get(i)) < recoveryPoint; i++) {
            Path segment = segments.get(i);
            List<Path> later = segments.subList(i + 1, segments.size());
            boolean endsTheLog = !wasClosedCleanly && (later.isEmpty() || baseOffset(later.get(0)) > recoveryPoint);
            if (wasClosedCleanly && later.isEmpty()) {
                dropIndexIfShortened(segment);
            }
            if (endsTheLog
                    || !LogFileUtils.offsetIndexFile(folder, baseOffset(segment))
                            .exists()) {
                cutPosition(segment)
                        .ifPresent(position ->
                                report(new LogEnd(partition, segment, position, endsTheLog ? later : List.of())));
            }
        }
    }

    /**
     * After a clean stop, Kafka trusts the last segment. If its end is gone, the log would append behind a partial batch,
     * and index offsets twice. Without its index, the segment is recovered.
     */
    private void dropIndexIfShortened(Path segment) throws IOException {
        File index = LogFileUtils.offsetIndexFile(folder, baseOffset(segment));
        int position = lastPosition(index);
        long nextOffset = baseOffset(segment);
        try (FileRecords records = FileRecords.open(segment.toFile(), false)) {
            for (RecordBatch batch : records.batchesFrom(position)) {
                nextOffset = batch.nextOffset();
            }
        } catch (CorruptRecordException damaged) {
            LOGGER.debug("damaged batch: file={}", segment, damaged);
            return;
        }
        if (nextOffset < recoveryPoint) {
            Files.deleteIfExists(index.toPath());
        }
    }

    /** Each entry of an offset index ends with a position. */
    private static int lastPosition(File index) throws IOException {
        if (index.length() < Integer.BYTES) {
            return 0;
        }
        try (RandomAccessFile entries = new RandomAccessFile(index, "r")) {
            entries.seek(entries.length() - Integer.BYTES);
            return Math.max(0, entries.readInt());
        }
    }

    private static long baseOffset(Path segment) {
        return LogFileUtils.offsetFromFile(segment.toFile());
    }

    /** Where recovery may cut, if that is below the recovery point. An offset out of order costs the whole segment. */
    private OptionalInt cutPosition(Path segment) throws IOException {
        int position = 0;
        long nextOffset = baseOffset(segment);
        try (FileRecords records = FileRecords.open(segment.toFile(), false)) {
            for (RecordBatch batch : records.batches()) {
                batch.ensureValid();
                if (batch.baseOffset() < nextOffset) {
                    return OptionalInt.of(0);
                }
                nextOffset = batch.nextOffset();
                position += batch.sizeInBytes();
            }
            if (position == records.sizeInBytes()) {
                return OptionalInt.empty();
            }
        } catch (CorruptRecordException | InvalidRecordException damaged) {
            LOGGER.debug("damaged batch: file={} position={}", segment, position, damaged);
        }
        return nextOffset < recoveryPoint ? OptionalInt.of(position) : OptionalInt.empty();
    }

    private void report(LogEnd end) {
        LOGGER.error(
                "recovery cuts a segment at a damaged batch below the recovery point: partition={} file={} position={} {};"
                        + " if no other replica has the later records, kafka-dump-log.sh can read them there",
                partition,
                end.segment(),
                end.position(),
                end.setAside());
    }
}
