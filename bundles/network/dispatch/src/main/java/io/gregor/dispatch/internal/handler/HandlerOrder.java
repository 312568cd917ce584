package io.gregor.dispatch.internal.handler;

import java.util.Collection;
import java.util.Comparator;
import org.osgi.framework.Constants;
import org.osgi.framework.ServiceReference;

/**
 * The position of a handler among those of its API key. The first one serves the key. Immutable.
 *
 * <p>The highest ranking comes first. At equal ranking, the distribution's handler comes first, because a start
 * registers it after the plugins and a deployment before them. Then the one that was registered first, as in OSGi.
 * All bundles of one symbolic name share the position of their first handler while any of their handlers is registered,
 * and the newest bundle leads. Example: A1, B and A2, registered in this order, are sorted A2, A1, B. A2 stays ahead of
 * B when A1 is removed.
 *
 * @param ranking {@code service.ranking}
 * @param place from the id of the first service of the symbolic name
 * @param bundleId the id of the bundle
 * @param serviceId {@code service.id}
 */
record HandlerOrder(int ranking, long place, long bundleId, long serviceId) implements Comparable<HandlerOrder> {
    private static final Comparator<HandlerOrder> FIRST_TO_LAST = Comparator.comparingInt(HandlerOrder::ranking)
            .reversed()
            .thenComparingLong(HandlerOrder::place)
            .thenComparing(Comparator.comparingLong(HandlerOrder::bundleId).reversed())
            .thenComparingLong(HandlerOrder::serviceId);

    /** Computes the position of a new service among the bound handlers. */
    static HandlerOrder of(ServiceReference<?> reference, HandlerBundle bundle, Collection<BoundHandler> others) {
        long serviceId = number(reference, Constants.SERVICE_ID);
        String name = bundle.symbolicName();
        long place = others.stream()
                .filter(other ->
                        !name.isEmpty() && other.bundle().symbolicName().equals(name))
                .mapToLong(other -> other.order().place())
                .min()
                .orElse(bundle.isPlugin() ? serviceId : Long.MIN_VALUE + serviceId);
        return new HandlerOrder((int) number(reference, Constants.SERVICE_RANKING), place, bundle.id(), serviceId);
    }

    private static long number(ServiceReference<?> reference, String property) {
        return reference.getProperty(property) instanceof Number number ? number.longValue() : 0;
    }

    @Override
    public int compareTo(HandlerOrder other) {
        return FIRST_TO_LAST.compare(this, other);
    }
}
