package io.gregor.engine.coordinator;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Estimates what one partition of a coordinator takes in the heap, from the latest record of each key. It keeps hashes
 * instead of names. Owned by the thread that loads the partition, and then by the runtime's event of the partition; any
 * thread reads.
 */
final class ShardLedger {
    /** The value size of a tombstone, as in Kafka's records. */
    static final int TOMBSTONE = -1;

    private static final int NAME_START = 2 * Short.BYTES;
    private static final long MULTIPLIER = 0x9e3779b97f4a7c15L;

    private final CoordinatorKind kind;
    private final Map<Long, KeySizes> names = new ConcurrentHashMap<>();
    private volatile long bytes;

    ShardLedger(CoordinatorKind kind) {
        this.kind = kind;
    }

    long bytes() {
        return bytes;
    }

    int names() {
        return names.size();
    }

    /** What the records of a name take; 0 if it has none. */
    long bytesOf(String name) {
        ByteBuffer text = ByteBuffer.wrap(name.getBytes(StandardCharsets.UTF_8));
        KeySizes keys = names.get(hash(0, text, 0, text.limit()));
        return keys == null ? 0 : keys.bytes();
    }

    /**
     * Counts a record, and returns by how much the estimate has changed.
     *
     * @param key its position is moved
     * @param isTransactional an aborted offset gets no tombstone of its own, so it goes with its group's
     */
    long count(ByteBuffer key, int valueBytes, boolean isTransactional) {
        int start = key.position();
        short type = key.getShort(start);
        int length = key.getShort(start + Short.BYTES);
        int restStart = start + NAME_START + length;
        Long name = hash(0, key, start + NAME_START, restStart);
        KeySizes keys =
                valueBytes == TOMBSTONE ? names.get(name) : names.computeIfAbsent(name, first -> new KeySizes());
        if (keys == null) {
            return 0;
        }
        long before = total(keys, length);
        if (valueBytes == TOMBSTONE && kind.isHead(type)) {
            keys.keepLasting();
        } else {
            long size = valueBytes == TOMBSTONE ? 0 : kind.recordBytes(type, key.position(restStart), valueBytes);
            keys.put((int) hash(type + 1, key, restStart, key.limit()), size, kind.isOffset(type) && !isTransactional);
        }
        if (keys.bytes() == 0) {
            names.remove(name);
        }
        long change = total(keys, length) - before;
        if (change != 0) {
            long sum = bytes + change;
            bytes = sum;
        }
        return change;
    }

    private long total(KeySizes keys, int nameLength) {
        return keys.bytes() == 0 ? 0 : keys.bytes() + kind.nameBytes(nameLength);
    }

    private static long hash(long seed, ByteBuffer text, int from, int to) {
        long hash = mix(seed << Integer.SIZE | (to - from));
        int at = from;
        for (; at + Long.BYTES <= to; at += Long.BYTES) {
            hash = mix(hash ^ text.getLong(at));
        }
        long tail = 0;
        for (; at < to; at++) {
            tail = tail << Byte.SIZE | (text.get(at) & 0xff);
        }
        return mix(mix(hash ^ tail));
    }

    private static long mix(long value) {
        long product = value * MULTIPLIER;
        return product ^ (product >>> Integer.SIZE);
    }
}
