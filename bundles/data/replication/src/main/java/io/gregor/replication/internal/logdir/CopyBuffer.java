package io.gregor.replication.internal.logdir;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.apache.kafka.common.record.internal.FileRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Records;

/** A reusable buffer for copying records between logs. Grows to the largest read so far. Owned by a copying thread. */
public final class CopyBuffer {
    private ByteBuffer bytes = ByteBuffer.allocate(0);

    /** Reads the records into memory. The result is valid until the next call. */
    MemoryRecords load(Records records) throws IOException {
        if (records instanceof MemoryRecords inMemory) {
            return inMemory;
        }
        int size = records.sizeInBytes();
        if (bytes.capacity() < size) {
            bytes = ByteBuffer.allocate(size);
        }
        bytes.clear().limit(size);
        ((FileRecords) records).readInto(bytes, 0);
        return MemoryRecords.readableRecords(bytes);
    }
}
