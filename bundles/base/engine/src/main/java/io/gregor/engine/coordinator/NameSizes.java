package io.gregor.engine.coordinator;

import org.jspecify.annotations.Nullable;

/**
 * The sizes of the records of one name. Most names have a single key, so the first needs no table. Owned by the
 * runtime's event of the partition; any thread reads {@link #hash} and {@link #bytes}.
 */
final class NameSizes {
    private final long hash;
    private final NameOwners.@Nullable Owner owner;
    private final int firstKey;
    private volatile int firstBytes;
    private boolean isFirstLasting;
    private volatile @Nullable KeySizes further;

    NameSizes(long hash, NameOwners.@Nullable Owner owner, int firstKey) {
        this.hash = hash;
        this.owner = owner;
        this.firstKey = firstKey;
    }

    long hash() {
        return hash;
    }

    /** Who has created the name, if that is known. */
    NameOwners.@Nullable Owner owner() {
        return owner;
    }

    boolean isFirst(int key) {
        return key == firstKey;
    }

    /** The sum of the sizes. */
    long bytes() {
        KeySizes keys = further;
        return firstBytes + (keys == null ? 0 : keys.bytes());
    }

    /** As {@link KeySizes#put}. */
    void put(int key, long size, boolean isLasting) {
        if (isFirst(key)) {
            firstBytes = (int) Math.min(size, Integer.MAX_VALUE);
            isFirstLasting = size != 0 && (isLasting || isFirstLasting);
            return;
        }
        KeySizes keys = further;
        if (keys == null) {
            keys = new KeySizes();
            further = keys;
        }
        keys.put(key, size, isLasting);
    }

    /** Removes the keys that are not lasting. */
    void keepLasting() {
        if (!isFirstLasting) {
            firstBytes = 0;
        }
        KeySizes keys = further;
        if (keys != null) {
            keys.keepLasting();
        }
    }
}
