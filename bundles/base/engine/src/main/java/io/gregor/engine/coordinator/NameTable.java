package io.gregor.engine.coordinator;

import java.util.Objects;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The names of one partition by their hash, in an open-addressed table. A map's node and boxed key would be larger
 * than the {@link NameSizes} itself. Owned by the runtime's event of the partition; any thread may {@link #get}.
 */
final class NameTable {
    private static final int LEAST_SLOTS = 8;

    /** Keeps the slot of a removed name until the table is rebuilt, so that a search goes on behind it. */
    private static final NameSizes REMOVED = new NameSizes(0, null, 0);

    private volatile AtomicReferenceArray<NameSizes> slots = new AtomicReferenceArray<>(LEAST_SLOTS);
    private int used;
    private int size;

    @Nullable
    NameSizes get(long hash) {
        AtomicReferenceArray<NameSizes> table = slots;
        NameSizes found = table.get(find(table, hash));
        return found != null && isOf(found, hash) ? found : null;
    }

    /** Adds a name that the table does not have. */
    void add(NameSizes name) {
        slots.set(find(slots, name.hash()), name);
        size++;
        if (++used * 4L > slots.length() * 3L) {
            rebuild();
        }
    }

    /** Removes a name that the table has. */
    void remove(NameSizes name) {
        slots.set(find(slots, name.hash()), REMOVED);
        if (--size * 4L < used) {
            rebuild();
        }
    }

    Stream<NameSizes> all() {
        AtomicReferenceArray<NameSizes> table = slots;
        return IntStream.range(0, table.length())
                .mapToObj(table::get)
                .filter(name -> name != null && !Objects.equals(name, REMOVED));
    }

    private void rebuild() {
        AtomicReferenceArray<NameSizes> next = new AtomicReferenceArray<>(2 * size + LEAST_SLOTS);
        all().forEach(name -> next.set(find(next, name.hash()), name));
        slots = next;
        used = size;
    }

    private static int find(AtomicReferenceArray<NameSizes> table, long hash) {
        int at = (int) (((hash >>> Integer.SIZE) * table.length()) >>> Integer.SIZE);
        for (NameSizes name = table.get(at); name != null && !isOf(name, hash); name = table.get(at)) {
            at = (at + 1) % table.length();
        }
        return at;
    }

    private static boolean isOf(NameSizes name, long hash) {
        return name.hash() == hash && !Objects.equals(name, REMOVED);
    }
}
