package io.gregor.shared.services;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.gregor.internal.node.EngineThread;
import io.gregor.internal.node.Role;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.ServiceRegistration;

/**
 * Registers a service on a new thread, and unregisters it on close. Registration activates the components that wait for
 * the service; the separate thread keeps them and the caller from blocking each other. Shared: any thread.
 */
public final class DeferredRegistration<S> implements AutoCloseable {
    private final BundleContext context;
    private final Role role;
    private final Class<S> type;
    private final S service;

    @GuardedBy("this")
    private @Nullable ServiceRegistration<S> registration;

    @GuardedBy("this")
    private boolean isClosed;

    /** Prepares the registration of a service with the property {@code role}. */
    public DeferredRegistration(BundleContext context, Role role, Class<S> type, S service) {
        this.context = context;
        this.role = role;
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
        ServiceRegistration<S> registered;
        synchronized (this) {
            isClosed = true;
            registered = registration;
            registration = null;
        }
        if (registered != null) {
            unregister(registered);
        }
    }

    private void register() {
        synchronized (this) {
            if (isClosed) {
                return;
            }
        }
        ServiceRegistration<S> registered;
        try {
            registered = context.registerService(
                    type, service, FrameworkUtil.asDictionary(Map.of(Role.PROPERTY, role.property())));
        } catch (IllegalStateException bundleStopped) {
            return;
        }
        boolean tooLate;
        synchronized (this) {
            tooLate = isClosed;
            if (!tooLate) {
                registration = registered;
            }
        }
        if (tooLate) {
            unregister(registered);
        }
    }

    private static void unregister(ServiceRegistration<?> registered) {
        try {
            registered.unregister();
        } catch (IllegalStateException goneWithItsBundle) {
            return;
        }
    }
}
