package io.gregor.plugins.internal.deploy;

import io.gregor.api.FiltersApis;
import io.gregor.api.RequestFilter;
import io.gregor.api.RequestHandler;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.Role;
import io.gregor.internal.plugin.Plugins.State;
import io.gregor.plugins.internal.jar.RefusedChangeException;
import io.gregor.plugins.internal.switching.OfferedService;
import io.gregor.plugins.internal.switching.PluginBundle;
import io.gregor.plugins.internal.switching.RoleServingStates;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.message.ApiMessageType.ListenerType;
import org.apache.kafka.common.protocol.ApiKeys;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;

/** Tells why no request of this node can reach a filter of a plugin that serves. Immutable. */
public final class UncalledFilters {
    private static final Set<ApiKeys> OF_LOGIN = Set.of(ApiKeys.SASL_HANDSHAKE, ApiKeys.SASL_AUTHENTICATE);

    private final RoleServingStates dispatchers;
    private final Supplier<@Nullable NodeConfig> config;

    UncalledFilters(RoleServingStates dispatchers, Supplier<@Nullable NodeConfig> config) {
        this.dispatchers = dispatchers;
        this.config = config;
    }

    /**
     * Refuses a staged version that has an invalid filter, which could close its topics. Filters are known only by their
     * plugin's name and version, so the check is left out if the serving version may have an invalid one itself.
     */
    public void checkValid(PluginBundle staged, @Nullable PluginBundle serving) throws RefusedChangeException {
        if (serving != null && serving.state() != State.LIVE) {
            return;
        }
        List<String> invalid = dispatchers.invalidFilters(staged.toString());
        if (!invalid.isEmpty()) {
            throw new RefusedChangeException(
                    "a filter is invalid: " + invalid.get(0), "correct its @FiltersApis or @FiltersRecords");
        }
    }

    /** The reason and the way out; empty if all its filters can be called. */
    Optional<String> reason(PluginBundle plugin) {
        NodeConfig node = config.get();
        Bundle bundle = plugin.bundle();
        if (node == null || bundle == null || plugin.isStock() || bundle.getState() != Bundle.ACTIVE) {
            return Optional.empty();
        }
        return dispatchers.invalidFilters(plugin.toString()).stream()
                .findFirst()
                .or(() -> reason(OfferedService.of(bundle), node))
                .map(why -> "a filter is never called: " + why
                        + "; correct its @FiltersApis or @FiltersRecords, or remove the plugin");
    }

    Optional<String> reason(List<OfferedService> services, NodeConfig node) {
        boolean servesHere = services.stream()
                .filter(one -> one.isA(RequestFilter.class) || one.isA(RequestHandler.class))
                .anyMatch(one -> !roles(one, node).isEmpty());
        return services.stream()
                .filter(one -> one.isA(RequestFilter.class))
                .filter(one -> !(servesHere && isForOtherNodes(one, node)))
                .flatMap(one -> reason(one, node).stream())
                .findFirst();
    }

    /** One jar may have filters for brokers and others for controllers. */
    private static boolean isForOtherNodes(OfferedService filter, NodeConfig node) {
        return !filter.roles().isEmpty()
                && roles(filter, node).isEmpty()
                && List.of(Role.BROKER.property(), Role.CONTROLLER.property()).containsAll(filter.roles());
    }

    private Optional<String> reason(OfferedService filter, NodeConfig node) {
        if (filter.keys().isEmpty()) {
            return Optional.of("it lacks the service property api.key");
        }
        List<String> reasons = new ArrayList<>();
        for (Role role : roles(filter, node)) {
            Optional<String> reason = ofListeners(filter, role, node).or(() -> ofKeys(filter, role));
            if (reason.isEmpty()) {
                return reason;
            }
            reasons.add(reason.get());
        }
        List<String> has = node.roles().stream().map(Role::property).sorted().toList();
        return Optional.of(
                reasons.isEmpty()
                        ? "role=" + String.join(",", filter.roles()) + " is not among process.roles="
                                + String.join(",", has)
                        : String.join(", and ", reasons));
    }

    private static List<Role> roles(OfferedService service, NodeConfig node) {
        return node.roles().stream()
                .filter(role -> service.roles().contains(role.property()))
                .sorted()
                .toList();
    }

    private static Optional<String> ofListeners(OfferedService filter, Role role, NodeConfig node) {
        List<String> names =
                node.listeners(role).stream().map(Endpoint::listener).toList();
        return filter.listeners().isEmpty()
                        || filter.listeners().stream().map(String::trim).anyMatch(names::contains)
                ? Optional.empty()
                : Optional.of("listener=" + String.join(",", filter.listeners()) + " is not among the "
                        + role.property() + "'s listeners " + String.join(",", names));
    }

    private Optional<String> ofKeys(OfferedService filter, Role role) {
        List<String> reasons = new ArrayList<>();
        for (String key : filter.keys()) {
            Optional<String> reason = ofKey(key.trim(), role);
            if (reason.isEmpty()) {
                return reason;
            }
            reasons.add("api.key=" + key + " " + reason.get());
        }
        return Optional.of(String.join(", ", reasons));
    }

    /** Kafka's APIs are judged by their scope, because plugins start before the distribution's handlers. */
    private Optional<String> ofKey(String key, Role role) {
        if (key.equals(String.valueOf(FiltersApis.ALL_APIS))) {
            return Optional.empty();
        }
        int id = key.matches("\\d{1,5}") ? Integer.parseInt(key) : -1;
        if (!ApiKeys.hasId(id)) {
            return dispatchers.hasHandler(id) ? Optional.empty() : Optional.of("has no handler");
        }
        ApiKeys api = ApiKeys.forId(id);
        if (OF_LOGIN.contains(api)) {
            return Optional.of("(" + api.name + ") is answered before the filters");
        }
        return api.inScope(role == Role.BROKER ? ListenerType.BROKER : ListenerType.CONTROLLER)
                ? Optional.empty()
                : Optional.of("(" + api.name + ") is not served by a " + role.property());
    }
}
