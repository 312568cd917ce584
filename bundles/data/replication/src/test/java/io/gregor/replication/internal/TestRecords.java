package io.gregor.replication.internal;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.server.storage.log.FetchPartitionData;

/** Builds record batches from strings and reads them back. Immutable. */
final class TestRecords {
    /** Close to the current time: old timestamps would expire producers and make later records roll a segment. */
    static final long START_MS = Time.SYSTEM.milliseconds();

    private TestRecords() {}

    /** Records with timestamps one millisecond apart, starting at {@link #START_MS}. */
    static MemoryRecords records(String... values) {
        return MemoryRecords.withRecords(Compression.NONE, simple(values));
    }

    static MemoryRecords idempotent(long producerId, int firstSequence, String... values) {
        return MemoryRecords.withIdempotentRecords(
                Compression.NONE, producerId, (short) 0, firstSequence, simple(values));
    }

    private static SimpleRecord[] simple(String... values) {
        SimpleRecord[] records = new SimpleRecord[values.length];
        for (int i = 0; i < values.length; i++) {
            records[i] = new SimpleRecord(START_MS + i, values[i].getBytes(StandardCharsets.UTF_8));
        }
        return records;
    }

    static List<String> values(FetchPartitionData data) {
        List<String> values = new ArrayList<>();
        data.records
                .records()
                .forEach(record ->
                        values.add(StandardCharsets.UTF_8.decode(record.value()).toString()));
        return values;
    }
}
