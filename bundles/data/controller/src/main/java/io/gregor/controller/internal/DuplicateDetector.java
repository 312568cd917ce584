package io.gregor.controller.internal;

import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Separates the items that occur once in a request from the duplicates. Owned by one call.
 *
 * @param <T> names or ids
 */
public final class DuplicateDetector<T> {
    private final Set<T> once = new LinkedHashSet<>();
    private final Set<T> repeated = new LinkedHashSet<>();

    /** Adds an item; returns false if it is a duplicate. */
    public boolean add(T item) {
        if (!repeated.contains(item) && once.add(item)) {
            return true;
        }
        repeat(item);
        return false;
    }

    /** Marks an item as a duplicate. */
    public void repeat(T item) {
        once.remove(item);
        repeated.add(item);
    }

    /** Returns the items that occurred once, in order. */
    public Set<T> once() {
        return once;
    }

    /** Returns the duplicates, in order. */
    public Set<T> repeated() {
        return repeated;
    }
}
