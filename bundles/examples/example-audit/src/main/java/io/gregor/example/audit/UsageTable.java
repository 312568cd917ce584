package io.gregor.example.audit;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The usage of each caller since the last {@link #take}. The table holds at most twice {@code kept} callers, plus
 * briefly one for each adding thread. When it is full, the callers with the fewest bytes are merged into
 * {@link Caller#OTHERS}. Shared: any thread; concurrent calls lose no usage.
 */
final class UsageTable {
    private final int kept;
    private final ConcurrentHashMap<Caller, Usage> usages = new ConcurrentHashMap<>();
    private final AtomicBoolean isFolding = new AtomicBoolean();

    /**
     * Creates an empty table.
     *
     * @param kept how many callers keep their own entry when the table is full
     */
    UsageTable(int kept) {
        this.kept = kept;
    }

    void add(Caller caller, Usage usage) {
        usages.merge(caller, usage, Usage::plus);
        if (usages.mappingCount() > 2L * kept && isFolding.compareAndSet(false, true)) {
            try {
                fold();
            } finally {
                isFolding.set(false);
            }
        }
    }

    private void fold() {
        List<Map.Entry<Caller, Usage>> byBytes = usages.entrySet().stream()
                .filter(entry -> !entry.getKey().equals(Caller.OTHERS))
                .map(entry -> Map.entry(entry.getKey(), entry.getValue()))
                .sorted(Comparator.comparingLong(entry -> -entry.getValue().bytes()))
                .toList();
        for (Map.Entry<Caller, Usage> least : byBytes.subList(Math.min(kept, byBytes.size()), byBytes.size())) {
            Usage usage = usages.remove(least.getKey());
            if (usage != null) {
                usages.merge(Caller.OTHERS, usage, Usage::plus);
            }
        }
    }

    /** Empties the table. A concurrently added caller can occur twice, so entries are merged. */
    SortedMap<Caller, Usage> take() {
        SortedMap<Caller, Usage> taken = new TreeMap<>();
        for (Caller caller : usages.keySet()) {
            Usage usage = usages.remove(caller);
            if (usage != null) {
                taken.merge(caller, usage, Usage::plus);
            }
        }
        return taken;
    }
}
