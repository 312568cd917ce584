package io.gregor.node.internal.change;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Counts the entries that share a bound of the journal, by their owners. When it is full, the owner who has the most gives
 * up the oldest. Owned by the reconfiguration thread.
 */
final class JournalShare {
    private static final Comparator<Owned> OLDEST_LAST = Comparator.<Owned>comparingLong(
                    owned -> owned.charsByNumber.firstKey())
            .reversed();

    private final int maxCount;
    private final long maxChars;
    private final Map<String, Owned> byOwner = new HashMap<>();
    private final TreeMap<Long, String> ownerByNumber = new TreeMap<>();
    private long chars;

    private static final class Owned {
        private final TreeMap<Long, Long> charsByNumber = new TreeMap<>();
        private long chars;
    }

    JournalShare(int maxCount, long maxChars) {
        this.maxCount = maxCount;
        this.maxChars = maxChars;
    }

    void add(String owner, JournalLine line) {
        long size = line.chars();
        Owned owned = byOwner.computeIfAbsent(owner, first -> new Owned());
        owned.charsByNumber.put(line.entry().number(), size);
        owned.chars += size;
        ownerByNumber.put(line.entry().number(), owner);
        chars += size;
    }

    /** Returns whether it had the entry. */
    boolean remove(long number) {
        String owner = ownerByNumber.remove(number);
        Owned owned = owner == null ? null : byOwner.get(owner);
        if (owned == null) {
            return false;
        }
        long size = owned.charsByNumber.getOrDefault(number, 0L);
        owned.charsByNumber.remove(number);
        owned.chars -= size;
        chars -= size;
        if (owned.charsByNumber.isEmpty()) {
            byOwner.remove(owner);
        }
        return true;
    }

    boolean isEmpty() {
        return ownerByNumber.isEmpty();
    }

    Optional<Long> oldest(String owner) {
        return Optional.ofNullable(byOwner.get(owner)).map(owned -> owned.charsByNumber.firstKey());
    }

    /** Returns the entry that has to go next, if any. The newest always stays, and with it the journal's next number. */
    Optional<Long> surplus() {
        boolean isTooMany = ownerByNumber.size() > maxCount;
        if (!isTooMany && (chars <= maxChars || ownerByNumber.size() == 1)) {
            return Optional.empty();
        }
        Comparator<Owned> bySize =
                Comparator.comparingLong(owned -> isTooMany ? owned.charsByNumber.size() : owned.chars);
        long oldest = Collections.max(byOwner.values(), bySize.thenComparing(OLDEST_LAST))
                .charsByNumber
                .firstKey();
        return Optional.of(oldest == ownerByNumber.lastKey() ? ownerByNumber.firstKey() : oldest);
    }
}
