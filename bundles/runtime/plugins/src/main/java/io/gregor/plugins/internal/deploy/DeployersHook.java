package io.gregor.plugins.internal.deploy;

import java.util.Collection;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.framework.hooks.resolver.ResolverHook;
import org.osgi.framework.hooks.resolver.ResolverHookFactory;
import org.osgi.framework.wiring.BundleRevision;

/**
 * Applies a resolver hook to what the deployer thread resolves, and to nothing else. The service stays registered, because the
 * framework fails any resolution during which a hook goes away, and the JVM never retries a plugin's class that has failed so.
 * Owned by the deployer thread; any thread calls {@link #begin}.
 */
final class DeployersHook implements ResolverHookFactory {
    private static final ThreadLocal<@Nullable ResolverHook> CURRENT = new ThreadLocal<>();

    private final BundleContext context;
    private boolean isRegistered;

    DeployersHook(BundleContext context) {
        this.context = context;
    }

    /** Applies this hook until {@link #end}. */
    void use(ResolverHook hook) {
        if (!isRegistered) {
            context.registerService(ResolverHookFactory.class, this, null);
            isRegistered = true;
        }
        CURRENT.set(hook);
    }

    void end() {
        CURRENT.remove();
    }

    @Override
    public @Nullable ResolverHook begin(Collection<BundleRevision> triggers) {
        return CURRENT.get();
    }
}
