package io.gregor.replication.internal.damage;

import io.gregor.replication.internal.damage.Replacements.Replacement;
import io.gregor.replication.internal.partition.BrokerContext;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.List;
import org.apache.kafka.common.record.internal.FileRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.storage.internals.log.LogFileUtils;
import org.apache.kafka.storage.internals.log.LogManager;
import org.apache.kafka.storage.internals.log.LogSegment;
import org.apache.kafka.storage.internals.log.UnifiedLog;

/** Writes proven replacements into a log that stays in service. Immutable. */
final class SegmentRepair {
    private static final int CHUNK_BYTES = 256 * 1024;

    private SegmentRepair() {}

    /**
     * Overwrites the damaged range with as many bytes, so every index and position stays valid. A write that a crash
     * interrupts leaves the range damaged, and nothing else. It goes to the open file, never to a path.
     */
    static void overwrite(PinnedSegment pinned, Replacement exact) throws IOException {
        FileChannel channel = pinned.segment().log().channel();
        ByteBuffer chunk = ByteBuffer.allocate(CHUNK_BYTES);
        int bytes = exact.damage().bytes();
        for (int done = 0; done < bytes; done += chunk.limit()) {
            exact.records().readInto(chunk.clear().limit(Math.min(CHUNK_BYTES, bytes - done)), done);
            long position = (long) exact.damage().position() + done;
            pinned.whileCurrent(() -> {
                while (chunk.hasRemaining()) {
                    channel.write(chunk, position + chunk.position());
                }
            });
        }
        channel.force(false);
    }

    /**
     * Writes the segment anew with shorter replacements, and swaps it in as the cleaner does. Kafka's log loader
     * completes or undoes that after a crash.
     *
     * @param replacements one for each range that is still damaged, in their order
     */
    static void rewrite(PinnedSegment pinned, List<Replacement> replacements) throws IOException {
        UnifiedLog log = pinned.log();
        BrokerContext broker = pinned.partition().broker();
        String suffix = PinnedSegment.temporarySuffix();
        LogSegment fresh =
                LogSegment.open(log.dir(), pinned.baseOffset(), log.config(), broker.time(), false, 0, false, suffix);
        LogManager logs = broker.logs().manager();
        try {
            fill(fresh, pinned, replacements);
            logs.abortAndPauseCleaning(log.topicPartition());
            try {
                pinned.whileCurrent(() -> {
                    fresh.changeFileSuffixes(suffix, LogFileUtils.CLEANED_FILE_SUFFIX);
                    log.replaceSegments(List.of(fresh), List.of(pinned.segment()));
                });
            } finally {
                logs.resumeCleaning(log.topicPartition());
            }
        } finally {
            if (fresh.hasSuffix(suffix) || fresh.hasSuffix(LogFileUtils.CLEANED_FILE_SUFFIX)) {
                fresh.deleteIfExists();
            }
        }
    }

    private static void fill(LogSegment fresh, PinnedSegment pinned, List<Replacement> replacements)
            throws IOException {
        LogSegment old = pinned.segment();
        int position = 0;
        for (Replacement replacement : replacements) {
            append(fresh, old.log().slice(position, replacement.damage().position() - position));
            append(fresh, replacement.records());
            position = replacement.damage().endPosition();
        }
        append(fresh, old.log().slice(position, pinned.bytes() - position));
        for (var aborted : old.txnIndex().allAbortedTxns()) {
            fresh.txnIndex().append(aborted);
        }
        fresh.onBecomeInactiveSegment();
        fresh.flush();
        fresh.setLastModified(old.lastModified());
    }

    private static void append(LogSegment fresh, FileRecords records) throws IOException {
        int expected = fresh.size() + records.sizeInBytes();
        for (RecordBatch batch : records.batches()) {
            ByteBuffer bytes = ByteBuffer.allocate(batch.sizeInBytes());
            batch.writeTo(bytes);
            fresh.append(batch.lastOffset(), MemoryRecords.readableRecords(bytes.flip()));
        }
        if (fresh.size() != expected) {
            throw new IOException("the segment has further damage");
        }
    }
}
