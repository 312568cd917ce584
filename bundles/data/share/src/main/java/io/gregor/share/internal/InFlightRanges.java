package io.gregor.share.internal;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The in-flight ranges of a share partition, sorted by offset and without overlap. Acknowledged and archived records
 * have no range, so the number of in-flight records bounds the size. Owned by the lock of its share partition.
 */
final class InFlightRanges {
    private final NavigableMap<Long, InFlightRange> byFirst = new TreeMap<>();
    private long records;

    /** The number of records in all ranges. */
    long records() {
        return records;
    }

    int size() {
        return byFirst.size();
    }

    boolean isEmpty() {
        return byFirst.isEmpty();
    }

    Collection<InFlightRange> all() {
        return byFirst.values();
    }

    void add(InFlightRange range) {
        byFirst.put(range.first(), range);
        records += range.size();
    }

    void remove(InFlightRange range) {
        range.leaveLock();
        byFirst.remove(range.first());
        records -= range.size();
    }

    /** The range that contains the offset, or else the next one; null if there is none. */
    @Nullable
    InFlightRange from(long offset) {
        Map.Entry<Long, InFlightRange> before = byFirst.floorEntry(offset);
        if (before != null && before.getValue().last() >= offset) {
            return before.getValue();
        }
        Map.Entry<Long, InFlightRange> after = byFirst.higherEntry(offset);
        return after == null ? null : after.getValue();
    }

    /** The first available range at or after the offset; null if there is none. */
    @Nullable
    InFlightRange firstAvailable(long offset) {
        InFlightRange begin = from(offset);
        if (begin == null) {
            return null;
        }
        for (InFlightRange range : byFirst.tailMap(begin.first(), true).values()) {
            if (range.isAvailable()) {
                return range;
            }
        }
        return null;
    }

    /** The ranges that overlap these offsets. They may extend beyond them. */
    List<InFlightRange> overlapping(long first, long last) {
        List<InFlightRange> found = new ArrayList<>();
        InFlightRange range = from(first);
        while (range != null && range.first() <= last) {
            found.add(range);
            Map.Entry<Long, InFlightRange> next = byFirst.higherEntry(range.first());
            range = next == null ? null : next.getValue();
        }
        return found;
    }

    /** The ranges within these offsets. Splits a range that crosses either boundary. */
    List<InFlightRange> within(long first, long last) {
        splitAt(first);
        splitAt(last + 1);
        return overlapping(first, last);
    }

    private void splitAt(long offset) {
        Map.Entry<Long, InFlightRange> before = byFirst.lowerEntry(offset);
        if (before != null && before.getValue().last() >= offset) {
            InFlightRange rest = before.getValue().split(offset);
            byFirst.put(rest.first(), rest);
        }
    }

    /** Merges adjacent ranges in the same state, within these offsets and at their boundaries. */
    void join(long first, long last) {
        Map.Entry<Long, InFlightRange> entry = byFirst.lowerEntry(first);
        if (entry == null) {
            entry = byFirst.ceilingEntry(first);
        }
        while (entry != null && entry.getKey() <= last) {
            Map.Entry<Long, InFlightRange> next = byFirst.higherEntry(entry.getKey());
            if (next != null && entry.getValue().merge(next.getValue())) {
                byFirst.remove(next.getKey());
            } else {
                entry = next;
            }
        }
    }
}
