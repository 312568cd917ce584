package io.gregor.engine.coordinator;

/**
 * The size of the latest record of each key of one name. A key takes one {@code long} in an open-addressed table: its
 * hash, a flag and the size. Two keys of one name with the same hash count as one. Owned by the runtime's event of the
 * partition; any thread reads {@link #bytes}.
 */
final class KeySizes {
    private static final long LASTING = 1L << 31;
    private static final long SIZE = LASTING - 1;

    /** 0 is free. A removed key keeps its slot, with size 0, until the table is rebuilt. */
    private long[] slots = new long[2];

    private int used;
    private volatile long bytes;

    /** The sum of the sizes. */
    long bytes() {
        return bytes;
    }

    /**
     * Replaces the size of a key; 0 removes it.
     *
     * @param isLasting whether the key outlives {@link #keepLasting}; once true, it stays so until the key is removed
     */
    void put(int hash, long size, boolean isLasting) {
        int key = hash == 0 ? 1 : hash;
        int at = find(slots, key);
        long before = slots[at];
        long now = Math.min(size, SIZE);
        if (before == 0 && now == 0) {
            return;
        }
        long flag = now == 0 ? 0 : isLasting ? LASTING : before & LASTING;
        slots[at] = (long) key << Integer.SIZE | flag | now;
        if (now != (before & SIZE)) {
            long sum = bytes + now - (before & SIZE);
            bytes = sum;
        }
        if (before == 0 && ++used * 8L > slots.length * 7L) {
            rebuild(0);
        }
    }

    /** Removes the keys that are not lasting. */
    void keepLasting() {
        rebuild(LASTING);
    }

    private void rebuild(long flag) {
        int count = 0;
        for (long slot : slots) {
            count += isKept(slot, flag) ? 1 : 0;
        }
        long[] next = new long[count + count / 2 + 2];
        long sum = 0;
        for (long slot : slots) {
            if (isKept(slot, flag)) {
                next[find(next, key(slot))] = slot;
                sum += slot & SIZE;
            }
        }
        slots = next;
        used = count;
        bytes = sum;
    }

    private static boolean isKept(long slot, long flag) {
        return (slot & SIZE) != 0 && (slot & flag) == flag;
    }

    private static int find(long[] table, int key) {
        int at = Math.floorMod(key, table.length);
        while (table[at] != 0 && key(table[at]) != key) {
            at = (at + 1) % table.length;
        }
        return at;
    }

    private static int key(long slot) {
        return (int) (slot >>> Integer.SIZE);
    }
}
