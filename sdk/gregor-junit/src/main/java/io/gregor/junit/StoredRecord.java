package io.gregor.junit;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gregor.junit.client.Client;
import java.nio.ByteBuffer;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A committed record of a topic. Immutable. */
public final class StoredRecord {
    private final int partition;
    private final Client.Stored stored;

    StoredRecord(int partition, Client.Stored stored) {
        this.partition = partition;
        this.stored = stored;
    }

    /** The index of its partition, from 0. */
    public int partition() {
        return partition;
    }

    /** Its offset in the partition. */
    public long offset() {
        return stored.offset();
    }

    /** The key, read as UTF-8; null if it has none. */
    public @Nullable String key() {
        return text(stored.content().key());
    }

    /** The value, read as UTF-8; null for a tombstone. */
    public @Nullable String value() {
        return text(stored.content().value());
    }

    /** A copy of the key; null if it has none. */
    public byte @Nullable [] keyBytes() {
        return bytes(stored.content().key());
    }

    /** A copy of the value; null for a tombstone. */
    public byte @Nullable [] valueBytes() {
        return bytes(stored.content().value());
    }

    /** The last value of each header, read as UTF-8. A null value is empty. */
    public Map<String, String> headers() {
        return stored.content().headers();
    }

    private static @Nullable String text(@Nullable ByteBuffer buffer) {
        return buffer == null ? null : UTF_8.decode(buffer.duplicate()).toString();
    }

    private static byte @Nullable [] bytes(@Nullable ByteBuffer buffer) {
        return buffer == null
                ? null
                : ByteBuffer.allocate(buffer.remaining())
                        .put(buffer.duplicate())
                        .array();
    }

    @Override
    public String toString() {
        return "partition=" + partition + " offset=" + offset() + " key=" + key() + " value=" + value();
    }
}
