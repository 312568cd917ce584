package io.gregor.shared.services;

import io.gregor.internal.node.EngineThread;
import io.gregor.internal.node.Role;
import org.osgi.framework.BundleContext;

/**
 * Registers a service on a new thread, and unregisters it on close. Registration activates the components that wait for
 * the service; the separate thread keeps them and the caller from blocking each other. Shared: any thread.
 */
public final class DeferredRegistration<S> implements AutoCloseable {
    private final ServiceRegistrations registrations;
    private final Class<S> type;
    private final S service;
    private volatile boolean isClosed;

    /** Prepares the registration of a service with the property {@code role}. */
    public DeferredRegistration(BundleContext context, Role role, Class<S> type, S service) {
        this.registrations = new ServiceRegistrations(context, role);
        this.type = type;
        this.service = service;
    }

    /** Starts the thread that registers the service, and does not wait for it. Call it once. */
    public void publish() {
        EngineThread.daemon("announce-" + type.getSimpleName(), this::register).start();
    }

    /** Unregisters the service, or cancels a pending registration. Blocks until its users have unbound it. */
    @Override
    public void close() {
        isClosed = true;
        unlessStopped(registrations::close);
    }

    private void register() {
        if (!isClosed) {
            unlessStopped(() -> registrations.add(type, service));
        }
    }

    /** The framework removes the services of a bundle that stops, and refuses its further calls. */
    private static void unlessStopped(Runnable call) {
        try {
            call.run();
        } catch (IllegalStateException bundleStopped) {
            return;
        }
    }
}
