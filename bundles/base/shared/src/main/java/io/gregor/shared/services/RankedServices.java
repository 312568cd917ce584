package io.gregor.shared.services;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.ServiceReference;

/**
 * The registered services of one interface, in their {@link ServiceOrder}. Shared: any thread; see {@code first}.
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
        entries.replaceAll(
                entry -> entry.reference().equals(reference) ? new Entry<>(reference, entry.service()) : entry);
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
        rankedEntries =
                entries.stream().sorted(Comparator.comparing(Entry::order)).toList();
        ranked = rankedEntries.stream().map(Entry::service).toList();
    }

    /** A service. Immutable. */
    private record Entry<T>(ServiceReference<T> reference, T service, ServiceOrder order) {
        Entry(ServiceReference<T> reference, T service) {
            this(reference, service, ServiceOrder.of(reference));
        }
    }
}
