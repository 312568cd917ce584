package io.gregor.plugins.internal.switching;

import io.gregor.api.RequestFilter;
import io.gregor.api.RequestHandler;
import io.gregor.api.records.RecordFilter;
import io.gregor.internal.node.Role;
import io.gregor.shared.services.PropertyValues;
import io.gregor.shared.services.ServiceOrder;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.Constants;
import org.osgi.framework.ServiceReference;

/**
 * The properties of a service that decide which requests it receives. Immutable.
 *
 * @param order its precedence over other services
 * @param types its interfaces
 * @param keys the API keys of a handler or filter
 * @param roles the roles that it serves
 * @param listeners the listeners of a filter; empty means all
 */
public record OfferedService(
        ServiceOrder order, List<String> types, Set<String> keys, Set<String> roles, Set<String> listeners) {
    private static final String KEY = "api.key";

    /** The services of a bundle. */
    public static List<OfferedService> of(Bundle bundle) {
        ServiceReference<?>[] services = bundle.getRegisteredServices();
        return services == null
                ? List.of()
                : Arrays.stream(services)
                        .filter(one -> !isPlaceholder(one))
                        .map(OfferedService::of)
                        .toList();
    }

    /** Whether Declarative Services has registered it in the name of a bundle, only to read that one's configuration. */
    public static boolean isPlaceholder(ServiceReference<?> service) {
        return all(service.getProperty(Constants.OBJECTCLASS)).equals(Set.of("org.osgi.service.cm.ManagedService"))
                && service.getProperty(Constants.SERVICE_PID) == null;
    }

    /** Whether the node may call a service with this interface. */
    public static boolean isForNode(String type) {
        return Stream.of("io.gregor.api.", "org.apache.kafka.", "javax.security.")
                .anyMatch(type::startsWith);
    }

    private static OfferedService of(ServiceReference<?> service) {
        return new OfferedService(
                ServiceOrder.of(service),
                List.copyOf(all(service.getProperty(Constants.OBJECTCLASS))),
                all(service.getProperty(KEY)),
                all(Objects.requireNonNullElse(service.getProperty(Role.PROPERTY), Role.BROKER.property())),
                all(service.getProperty("listener")));
    }

    /** One value, or an array or collection of values. */
    private static Set<String> all(@Nullable Object value) {
        return PropertyValues.of(value).map(String::valueOf).collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** The symbolic name of its bundle. */
    public String bundle() {
        return order.bundle();
    }

    public int ranking() {
        return order.ranking();
    }

    public boolean isA(Class<?> type) {
        return types.contains(type.getName());
    }

    /** Whether dispatch calls and counts it: a handler or a filter. */
    public boolean isDispatched() {
        return isA(RequestHandler.class) || isA(RequestFilter.class) || isA(RecordFilter.class);
    }

    /** The keys that both serve in the same role. */
    public Stream<String> sharedKeys(OfferedService other) {
        boolean isSameRole = roles.stream().anyMatch(other.roles::contains);
        return keys.stream().filter(key -> isSameRole && other.keys.contains(key));
    }
}
