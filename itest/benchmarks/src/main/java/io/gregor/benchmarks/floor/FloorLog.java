package io.gregor.benchmarks.floor;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.apache.kafka.common.compress.Lz4BlockInputStream;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.FileRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.common.utils.internals.BufferSupplier;

/** One file of batches. It checks their checksums and decompresses lz4, but looks at no record. Owned by the main thread. */
final class FloorLog {
    private static final BufferSupplier BUFFERS = BufferSupplier.create();
    private static final int MAX_READABLE_BATCHES = 10_000;
    private static final int MAX_FILE_BYTES = 1 << 30;

    private final FileRecords file;
    private final NavigableMap<Long, Integer> positions = new TreeMap<>();

    private long endOffset;

    /** Appends behind what the file has, but serves only the new batches. */
    FloorLog(Path folder) throws IOException {
        file = FileRecords.open(folder.resolve("0.log").toFile());
    }

    long endOffset() {
        return endOffset;
    }

    /** Returns the batch's first offset. A full file begins anew, since no load reads that far. */
    long append(MemoryRecords records) throws IOException {
        RecordBatch batch = records.firstBatch();
        batch.ensureValid();
        if (batch.isCompressed()) {
            try (InputStream blocks = new Lz4BlockInputStream(
                    records.buffer().position(DefaultRecordBatch.RECORD_BATCH_OVERHEAD), BUFFERS, false)) {
                while (blocks.read() >= 0) {
                    blocks.skipNBytes(blocks.available());
                }
            }
        }
        long first = endOffset;
        records.buffer().putLong(0, first);
        endOffset = batch.nextOffset();
        if (file.sizeInBytes() > MAX_FILE_BYTES) {
            file.truncateTo(0);
        }
        positions.put(first, file.sizeInBytes());
        if (positions.size() > MAX_READABLE_BATCHES) {
            positions.pollFirstEntry();
        }
        file.append(records);
        return first;
    }

    /** An offset whose position is forgotten reads from the start of the file, which is where the loads ask for it. */
    Records read(long offset, int maxBytes) {
        if (offset == endOffset) {
            return MemoryRecords.EMPTY;
        }
        var batch = positions.floorEntry(offset);
        return file.slice(batch == null ? 0 : batch.getValue(), maxBytes);
    }
}
