package io.gregor.shared.services;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.ServiceReference;

/**
 * The registered services of one interface, in order of precedence. The highest ranking wins, and then the oldest
 * service. Among equally ranked services of one symbolic name the newest bundle wins, so a plugin's replacement takes
 * effect as soon as it registers. Shared: any thread; see {@code first}.
 *
 * @param <T> the interface
 */
public final class RankedServices<T> {
    @GuardedBy("this")
    private final List<Entry<T>> entries = new ArrayList<>();

    private volatile List<Entry<T>> rankedEntries = List.of();
    private volatile List<T> ranked = List.of();

    public synchronized void add(ServiceReference<T> reference, T service) {
        entries.add(new Entry<>(reference, service));
        rank();
    }

    /** Sorts again after the properties of a service have changed. */
    public synchronized void change(ServiceReference<T> reference) {
        rank();
    }

    public synchronized void remove(ServiceReference<T> reference) {
        entries.removeIf(entry -> entry.reference().equals(reference));
        rank();
    }

    /** The service in effect; null if there is none. Costs one volatile read. */
    public @Nullable T first() {
        List<T> now = ranked;
        return now.isEmpty() ? null : now.get(0);
    }

    /** The first service whose bundle is in use, or else {@link #first()}. */
    public @Nullable T first(LongPredicate isUsed) {
        for (Entry<T> entry : rankedEntries) {
            Bundle bundle = entry.reference().getBundle();
            if (bundle != null && isUsed.test(bundle.getBundleId())) {
                return entry.service();
            }
        }
        return first();
    }

    /** An immutable list of all services, in order of precedence. */
    public List<T> all() {
        return ranked;
    }

    @GuardedBy("this")
    private void rank() {
        List<Entry<T>> rest = new ArrayList<>(entries);
        rest.sort((one, other) -> other.reference().compareTo(one.reference()));
        List<Entry<T>> result = new ArrayList<>();
        while (!rest.isEmpty()) {
            Entry<T> next = newestOf(rest.get(0), rest);
            rest.remove(next);
            result.add(next);
        }
        rankedEntries = List.copyOf(result);
        ranked = result.stream().map(Entry::service).toList();
    }

    private static <T> Entry<T> newestOf(Entry<T> best, List<Entry<T>> entries) {
        Entry<T> newest = best;
        for (Entry<T> entry : entries) {
            if (entry.replaces(newest)) {
                newest = entry;
            }
        }
        return newest;
    }

    /** A service. Immutable. */
    private record Entry<T>(ServiceReference<T> reference, T service) {
        boolean replaces(Entry<T> other) {
            Bundle mine = reference.getBundle();
            Bundle others = other.reference.getBundle();
            return mine != null
                    && others != null
                    && mine.getBundleId() > others.getBundleId()
                    && ranking() == other.ranking()
                    && mine.getSymbolicName() != null
                    && mine.getSymbolicName().equals(others.getSymbolicName());
        }

        private int ranking() {
            return reference.getProperty("service.ranking") instanceof Integer ranking ? ranking : 0;
        }
    }
}
