package io.gregor.security.sasl.internal;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.gregor.internal.plugin.ServingState;
import io.gregor.internal.security.HandlerProvider;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chooses the plugin for each login, and counts the logins that each plugin has not finished. Both happen under one lock,
 * so a plugin that is out of service and has no logins gets none later. Shared: any thread.
 */
public final class MechanismServices {
    private static final Logger LOGGER = LoggerFactory.getLogger(MechanismServices.class);

    @GuardedBy("this")
    private final Map<Long, Long> loginsByBundle = new HashMap<>();

    @GuardedBy("this")
    private List<MechanismService> services = List.of();

    @GuardedBy("this")
    private Map<Long, ServingState> states = Map.of();

    /** Sets the registered services, in order of precedence. */
    public synchronized void services(List<MechanismService> ranked) {
        ranked.forEach(service -> HandlerProvider.install(service.name()));
        services = List.copyOf(ranked);
    }

    /** Sets the serving states by bundle id, and warns of each mechanism that is lost by that. */
    public synchronized void servingStates(Map<Long, ServingState> next) {
        List<String> before = services.stream()
                .filter(this::isServing)
                .map(MechanismService::name)
                .distinct()
                .toList();
        states = Map.copyOf(next);
        for (String name : before) {
            if (serving(name).isEmpty()) {
                LOGGER.warn(
                        "no plugin offers this SASL mechanism any more, so nobody can log in with it: mechanism={};"
                                + " listener:list names the listeners that enable it",
                        name);
            }
        }
    }

    /** The number of logins that a bundle has begun and not finished. */
    public synchronized long logins(long bundleId) {
        return loginsByBundle.getOrDefault(bundleId, 0L);
    }

    /** The service that a login would get now. */
    synchronized Optional<MechanismService> serving(String name) {
        return services.stream()
                .filter(service -> service.name().equals(name) && isServing(service))
                .findFirst();
    }

    /** Returns the service for a new login, which lasts until {@link #end}. */
    synchronized Optional<MechanismService> begin(String name) {
        Optional<MechanismService> chosen = serving(name);
        if (chosen.isPresent()) {
            loginsByBundle.merge(chosen.get().bundleId(), 1L, Long::sum);
        }
        return chosen;
    }

    synchronized void end(MechanismService service) {
        loginsByBundle.computeIfPresent(service.bundleId(), (bundle, count) -> count == 1 ? null : count - 1);
    }

    private synchronized boolean isServing(MechanismService service) {
        return states.getOrDefault(service.bundleId(), ServingState.LIVE).isUsedForAll();
    }
}
