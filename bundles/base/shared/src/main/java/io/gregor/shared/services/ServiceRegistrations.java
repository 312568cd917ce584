package io.gregor.shared.services;

import io.gregor.internal.node.Role;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.ServiceRegistration;

/**
 * Registers the services of one component, and unregisters them in reverse order. A service that is added after
 * {@link #close} is unregistered at once. Shared: any thread; no lock is held while the framework is called.
 */
public final class ServiceRegistrations implements AutoCloseable {
    private final BundleContext context;
    private final Map<String, ?> commonProperties;
    private final Deque<ServiceRegistration<?>> registrations = new ArrayDeque<>();
    private boolean isClosed;

    /** For services of the whole node. */
    public ServiceRegistrations(BundleContext context) {
        this.context = context;
        this.commonProperties = Map.of();
    }

    /** For services of one role: each gets the property {@link Role#PROPERTY}. */
    public ServiceRegistrations(BundleContext context, Role role) {
        this.context = context;
        this.commonProperties = Map.of(Role.PROPERTY, role.property());
    }

    /** Registers a service. Components that wait for it are activated on the calling thread. */
    public <S> void add(Class<S> type, S service) {
        add(type, service, Map.of());
    }

    /** Like {@link #add(Class, Object)}, with additional service properties. */
    public <S> void add(Class<S> type, S service, Map<String, ?> properties) {
        Map<String, Object> allProperties = new HashMap<>(commonProperties);
        allProperties.putAll(properties);
        ServiceRegistration<?> registration =
                context.registerService(type, service, FrameworkUtil.asDictionary(allProperties));
        synchronized (registrations) {
            if (!isClosed) {
                registrations.push(registration);
                return;
            }
        }
        registration.unregister();
    }

    /** Unregisters all services, the newest first. Components that need them are deactivated on the calling thread. */
    @Override
    public void close() {
        for (ServiceRegistration<?> next = pop(); next != null; next = pop()) {
            next.unregister();
        }
    }

    private @Nullable ServiceRegistration<?> pop() {
        synchronized (registrations) {
            isClosed = true;
            return registrations.poll();
        }
    }
}
