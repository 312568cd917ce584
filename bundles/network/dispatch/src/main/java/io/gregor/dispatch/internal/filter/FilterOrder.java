package io.gregor.dispatch.internal.filter;

import java.util.Collection;
import java.util.Comparator;
import org.osgi.framework.Bundle;
import org.osgi.framework.Constants;
import org.osgi.framework.ServiceReference;

/**
 * The position of a filter in the chain. The first filter is next to the client. Immutable.
 *
 * <p>The highest ranking comes first. At equal ranking, the filter that was registered first comes first. A filter of a
 * bundle that replaces an older version inherits the position of the older version's filter.
 *
 * @param ranking {@code service.ranking}
 * @param place the id of the first service that had this position
 * @param serviceId {@code service.id}
 * @param plugin the symbolic name of its bundle; empty if there is none
 * @param name the component name, which is the same in all versions of the bundle
 */
record FilterOrder(int ranking, long place, long serviceId, String plugin, String name)
        implements Comparable<FilterOrder> {
    private static final Comparator<FilterOrder> FIRST_TO_LAST = Comparator.comparingInt(FilterOrder::ranking)
            .reversed()
            .thenComparingLong(FilterOrder::place)
            .thenComparingLong(FilterOrder::serviceId);

    /** Computes the position of a new service among the bound filters. */
    static FilterOrder of(ServiceReference<?> reference, Collection<BoundFilter> others) {
        long serviceId = number(reference, Constants.SERVICE_ID);
        Bundle bundle = reference.getBundle();
        String symbolicName = bundle == null ? null : bundle.getSymbolicName();
        String plugin = symbolicName == null ? "" : symbolicName;
        String name = reference.getProperty("component.name") instanceof String component ? component : "";
        long place = others.stream()
                .map(BoundFilter::order)
                .filter(other -> !plugin.isEmpty() && other.plugin.equals(plugin) && other.name.equals(name))
                .mapToLong(FilterOrder::place)
                .min()
                .orElse(serviceId);
        return new FilterOrder((int) number(reference, Constants.SERVICE_RANKING), place, serviceId, plugin, name);
    }

    private static long number(ServiceReference<?> reference, String property) {
        return reference.getProperty(property) instanceof Number number ? number.longValue() : 0;
    }

    @Override
    public int compareTo(FilterOrder other) {
        return FIRST_TO_LAST.compare(this, other);
    }
}
