package io.gregor.plugins.internal.switching;

import io.gregor.api.RequestHandler;
import io.gregor.internal.node.Role;
import io.gregor.internal.plugin.ServingState;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.osgi.framework.Bundle;

/**
 * Tells why requests do not come to a handler, although no ranking says so. That depends on the other bundles, so it is
 * worked out for each listing. Immutable.
 *
 * @param handlers the handlers of all bundles that serve
 */
public record UncalledHandlers(List<OfferedService> handlers) {
    private static final List<String> ROLES = List.of(Role.BROKER.property(), Role.CONTROLLER.property());

    /** Takes a snapshot. A bundle on trial is left out, because it takes only a share of the connections. */
    public static UncalledHandlers of(List<Bundle> bundles, RoleServingStates states) {
        return new UncalledHandlers(bundles.stream()
                .filter(bundle -> states.of(bundle.getBundleId()).equals(ServingState.LIVE))
                .flatMap(UncalledHandlers::services)
                .filter(service -> service.isA(RequestHandler.class))
                .toList());
    }

    private static Stream<OfferedService> services(Bundle bundle) {
        try {
            return OfferedService.of(bundle).stream();
        } catch (IllegalStateException uninstalled) {
            return Stream.empty();
        }
    }

    /** The reason and the way out for the first such handler of a bundle; empty if it has none. */
    public String reason(long bundleId) {
        return handlers.stream()
                .filter(handler -> handler.order().bundleId() == bundleId)
                .sorted(Comparator.comparing(OfferedService::order))
                .flatMap(handler -> withoutRole(handler).or(() -> behindAnEqual(handler)).stream())
                .findFirst()
                .orElse("");
    }

    private static Optional<String> withoutRole(OfferedService handler) {
        return handler.roles().stream().anyMatch(ROLES::contains)
                ? Optional.empty()
                : Optional.of("a handler is never called: role=" + String.join(",", handler.roles())
                        + " must be broker or controller");
    }

    private Optional<String> behindAnEqual(OfferedService handler) {
        return handlers.stream()
                .filter(other -> other.ranking() == handler.ranking()
                        && !other.bundle().equals(handler.bundle())
                        && other.order().isBefore(handler.order()))
                .sorted(Comparator.comparing(OfferedService::order))
                .flatMap(other -> handler.sharedKeys(other).map(key -> tie(key, other)))
                .findFirst();
    }

    /** A plugin's handler may pass requests on, which the distribution's never do. */
    private static String tie(String key, OfferedService first) {
        String own = "its handler of api.key=" + key;
        return first.order().isOfPlugin()
                ? own + " is never called unless plugin=" + first.bundle() + " passes a request on: both have"
                        + " service.ranking=" + first.ranking() + ", so their names decide; give one a higher"
                        + " service.ranking, or remove one"
                : own + " is never called: it does not rank above the distribution's; give it a service.ranking above "
                        + first.ranking();
    }
}
