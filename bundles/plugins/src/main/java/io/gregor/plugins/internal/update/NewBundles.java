package io.gregor.plugins.internal.update;

import io.gregor.internal.http.HttpListeners;
import io.gregor.plugins.internal.deploy.DeployerParts;
import io.gregor.plugins.internal.deploy.PluginBundle;
import io.gregor.plugins.internal.deploy.PluginSwitcher;
import io.gregor.plugins.internal.deploy.Readiness;
import io.gregor.plugins.internal.jar.RefusedJarException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleException;
import org.osgi.framework.Constants;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.startlevel.BundleStartLevel;
import org.osgi.framework.wiring.FrameworkWiring;

/** Installs, starts and uninstalls the bundles of an update. Owned by the deployer thread. */
final class NewBundles {
    /** What to do about any bundle of a release that does not work. */
    static final String ADVICE = "report this with logs/server.log to those who made the release";

    private static final long STEP_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private final BundleContext context;
    private final Bundle framework;
    private final DeployerParts parts;
    private long count;

    NewBundles(BundleContext context, DeployerParts parts) {
        this.context = context;
        this.framework = context.getBundle(Constants.SYSTEM_BUNDLE_ID);
        this.parts = parts;
    }

    /** Installs a jar at the start level of the old version, and resolves it. */
    PluginBundle install(Path jar, PluginBundle old) throws RefusedJarException, IOException {
        Bundle bundle;
        try (InputStream content = Files.newInputStream(jar)) {
            // The location is a URL, so that felix:update can read the jar again.
            bundle = context.installBundle(jar.toUri() + "#" + ++count, content);
        } catch (BundleException fault) {
            throw new RefusedJarException("it cannot be installed: " + fault.getMessage(), ADVICE);
        }
        bundle.adapt(BundleStartLevel.class)
                .setStartLevel(bundle(old).adapt(BundleStartLevel.class).getStartLevel());
        PluginBundle next = PluginBundle.ofStock(bundle);
        if (!framework.adapt(FrameworkWiring.class).resolveBundles(List.of(bundle))) {
            throw unresolved(next);
        }
        return next;
    }

    /** Only an attempt to start it tells why. */
    private RefusedJarException unresolved(PluginBundle next) {
        try {
            parts.installer().start(next);
            return new RefusedJarException("it does not resolve", ADVICE);
        } catch (RefusedJarException why) {
            return new RefusedJarException(why.reason(), ADVICE);
        } finally {
            uninstall(next);
        }
    }

    /**
     * Starts a bundle and waits until it is ready.
     *
     * @param excused the components that need not be ready, such as those of another role
     */
    void start(PluginBundle one, Set<String> excused) throws RefusedJarException {
        try {
            parts.installer().start(one);
        } catch (RefusedJarException why) {
            throw new RefusedJarException(why.reason(), ADVICE);
        }
        long deadlineMs = parts.time().hiResClockMs() + PluginSwitcher.READY_LIMIT_MS;
        while (true) {
            Readiness readiness = parts.readinessCheck().checkExcept(bundle(one), excused);
            if (readiness.kind() == Readiness.Kind.READY) {
                return;
            }
            if (readiness.kind() == Readiness.Kind.FAILED || parts.time().hiResClockMs() >= deadlineMs) {
                throw new RefusedJarException(readiness.reason(), ADVICE);
            }
            pause();
        }
    }

    /** How many HTTP listeners are open. Their bundle is ready even if it cannot open one. */
    int httpListeners() {
        ServiceReference<HttpListeners> reference = context.getServiceReference(HttpListeners.class);
        HttpListeners listeners = reference == null ? null : context.getService(reference);
        if (listeners == null) {
            return 0;
        }
        try {
            return listeners.addresses().size();
        } finally {
            context.ungetService(reference);
        }
    }

    void awaitHttpListeners(int count) throws RefusedJarException {
        long deadlineMs = parts.time().hiResClockMs() + PluginSwitcher.READY_LIMIT_MS;
        while (httpListeners() < count) {
            if (parts.time().hiResClockMs() >= deadlineMs) {
                throw new RefusedJarException("an HTTP listener does not open again", "the log says why");
            }
            pause();
        }
    }

    /** The components of a running bundle that are not ready. */
    Set<String> unsatisfied(PluginBundle one) {
        return parts.readinessCheck().unsatisfied(bundle(one));
    }

    /** Uninstalls a bundle that has no request in flight. */
    void uninstall(PluginBundle one) {
        one.leaveDistribution();
        parts.drainer().stopNow(one);
    }

    /** Waits a moment, unless the node stops. */
    void pause() throws RefusedJarException {
        if (isNodeStopping()) {
            throw new RefusedJarException("the node stops", "start it, and update again");
        }
        LockSupport.parkNanos(STEP_NS);
    }

    boolean isNodeStopping() {
        return framework.getState() != Bundle.ACTIVE || Thread.currentThread().isInterrupted();
    }

    static Bundle bundle(PluginBundle installed) {
        return Objects.requireNonNull(installed.bundle());
    }
}
