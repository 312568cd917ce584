package io.gregor.engine.coordinator;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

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
    private final NameTable names = new NameTable();

    /** What the owners have in this partition, so that it can be taken from them when it is unloaded. */
    private final Map<NameOwners.Owner, AtomicLong> owned = new HashMap<>();

    private @Nullable NameOwners owners;
    private volatile long bytes;

    ShardLedger(CoordinatorKind kind) {
        this.kind = kind;
    }

    long bytes() {
        return bytes;
    }

    /** Gives the names that come from now on to those who have claimed them. */
    void activate(NameOwners all) {
        owners = all;
    }

    /** Takes all names from their owners. */
    void unload() {
        owned.forEach((owner, held) -> owner.add(-held.get()));
        names.all().forEach(this::release);
    }

    private void release(NameSizes keys) {
        NameOwners.Owner owner = keys.owner();
        if (owners != null && owner != null) {
            owners.release(owner);
        }
    }

    private void charge(NameOwners.@Nullable Owner owner, long change) {
        if (owner != null) {
            owner.add(change);
            if (owned.computeIfAbsent(owner, first -> new AtomicLong()).addAndGet(change) == 0) {
                owned.remove(owner);
            }
        }
    }

    /** What the records of a name take; 0 if it has none. */
    long bytesOf(String name) {
        NameSizes keys = names.get(hash(name));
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
        long name = hash(0, key, start + NAME_START, restStart);
        int rest = (int) hash(type + 1, key, restStart, key.limit());
        NameSizes keys = names.get(name);
        if (keys == null && valueBytes != TOMBSTONE) {
            keys = new NameSizes(name, owners == null ? null : owners.take(name), rest);
            names.add(keys);
        }
        if (keys == null) {
            return 0;
        }
        long before = total(keys, length);
        if (valueBytes == TOMBSTONE && kind.isHead(type)) {
            keys.keepLasting();
        } else {
            long size = valueBytes == TOMBSTONE
                    ? 0
                    : kind.recordBytes(type, key.position(restStart), valueBytes, keys.isFirst(rest));
            keys.put(rest, size, kind.isOffset(type) && !isTransactional);
        }
        if (keys.bytes() == 0) {
            names.remove(keys);
            release(keys);
        }
        long change = total(keys, length) - before;
        if (change != 0) {
            long sum = bytes + change;
            bytes = sum;
            charge(keys.owner(), change);
        }
        return change;
    }

    private long total(NameSizes keys, int nameLength) {
        return keys.bytes() == 0 ? 0 : keys.bytes() + kind.nameBytes(nameLength);
    }

    static long hash(String name) {
        ByteBuffer text = ByteBuffer.wrap(name.getBytes(StandardCharsets.UTF_8));
        return hash(0, text, 0, text.limit());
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
