package io.gregor.shared.services;

import io.gregor.internal.plugin.Hangs;
import java.util.Comparator;
import java.util.Objects;
import org.osgi.framework.Bundle;
import org.osgi.framework.Constants;
import org.osgi.framework.ServiceReference;

/**
 * The position of a service among those that compete with it, such as the handlers of one API key. The first one is in
 * effect. Immutable.
 *
 * <p>The highest ranking comes first. At equal ranking, the distribution goes before the plugins, and then the bundles'
 * names decide, so that the order is the same on every node and after every restart. Among the bundles of one name the
 * newest leads, so a replacement takes effect as soon as it registers.
 *
 * @param ranking {@code service.ranking}
 * @param isOfPlugin false for the distribution's bundles, and for a plugin that replaces one of them
 * @param bundle the symbolic name of its bundle; empty if there is none
 * @param bundleId the id of that bundle; -1 if there is none
 * @param component the name of its component; empty if there is none
 * @param serviceId {@code service.id}
 */
public record ServiceOrder(
        int ranking, boolean isOfPlugin, String bundle, long bundleId, String component, long serviceId)
        implements Comparable<ServiceOrder> {
    private static final Comparator<ServiceOrder> FIRST_TO_LAST = Comparator.comparingInt(ServiceOrder::ranking)
            .reversed()
            .thenComparing(ServiceOrder::isOfPlugin)
            .thenComparing(ServiceOrder::bundle)
            .thenComparing(Comparator.comparingLong(ServiceOrder::bundleId).reversed())
            .thenComparing(ServiceOrder::component)
            .thenComparingLong(ServiceOrder::serviceId);

    /** The position of a service with its present properties. */
    public static ServiceOrder of(ServiceReference<?> service) {
        Bundle bundle = service.getBundle();
        String name = bundle == null ? "" : Objects.toString(bundle.getSymbolicName(), "");
        boolean isReplaceable = name.startsWith("io.gregor.handlers-") || name.startsWith("io.gregor.security-");
        return new ServiceOrder(
                (int) number(service, Constants.SERVICE_RANKING),
                bundle == null || (!isReplaceable && Hangs.isPlugin(bundle)),
                name,
                bundle == null ? -1 : bundle.getBundleId(),
                service.getProperty("component.name") instanceof String component ? component : "",
                number(service, Constants.SERVICE_ID));
    }

    private static long number(ServiceReference<?> service, String property) {
        return service.getProperty(property) instanceof Number number ? number.longValue() : 0;
    }

    /** Whether this service has precedence over the other. */
    public boolean isBefore(ServiceOrder other) {
        return compareTo(other) < 0;
    }

    @Override
    public int compareTo(ServiceOrder other) {
        return FIRST_TO_LAST.compare(this, other);
    }
}
