package io.gregor.plugins.internal.update;

import io.gregor.internal.handover.Handover;
import io.gregor.internal.http.HttpListeners;
import io.gregor.plugins.internal.code.OwnClasses;
import io.gregor.plugins.internal.deploy.DeployerParts;
import io.gregor.plugins.internal.jar.RefusedChangeException;
import io.gregor.plugins.internal.judge.FailureRule;
import io.gregor.plugins.internal.judge.NewBundleJudge;
import io.gregor.plugins.internal.switching.BundleReadiness;
import io.gregor.plugins.internal.switching.BundleSwitch;
import io.gregor.plugins.internal.switching.PluginBundle;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleException;
import org.osgi.framework.Constants;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.namespace.PackageNamespace;
import org.osgi.framework.startlevel.BundleStartLevel;
import org.osgi.framework.wiring.BundleWiring;
import org.osgi.framework.wiring.FrameworkWiring;

/** Installs, starts and uninstalls the bundles of an update. Owned by the deployer thread. */
final class NewBundles {
    /** What to do about any bundle of a release that does not work. */
    static final String ADVICE = NewBundleJudge.ADVICE;

    private static final long STEP_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private final BundleContext context;
    private final Bundle framework;
    private final DeployerParts parts;

    NewBundles(BundleContext context, DeployerParts parts) {
        this.context = context;
        this.framework = context.getBundle(Constants.SYSTEM_BUNDLE_ID);
        this.parts = parts;
    }

    /** Installs a jar at the start level of the old version, and resolves it. */
    PluginBundle install(Path jar, PluginBundle old) throws RefusedChangeException, IOException {
        Bundle bundle;
        try (InputStream content = Files.newInputStream(jar)) {
            // The location is a URL, so that felix:update can read the jar again.
            bundle = context.installBundle(
                    jar.toUri() + "#" + parts.state().work().count().incrementAndGet(), content);
        } catch (BundleException fault) {
            throw new RefusedChangeException("it cannot be installed: " + fault.getMessage(), ADVICE);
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
    private RefusedChangeException unresolved(PluginBundle next) {
        try {
            parts.installer().start(next);
            return new RefusedChangeException("it does not resolve", ADVICE);
        } catch (RefusedChangeException why) {
            return new RefusedChangeException(why.reason(), ADVICE);
        } finally {
            uninstall(next);
        }
    }

    /**
     * Starts a bundle and waits until it is ready.
     *
     * @param excused the components that need not be ready, such as those of another role
     */
    void start(PluginBundle one, Set<String> excused) throws RefusedChangeException {
        startOnly(one);
        awaitReady(one, excused);
    }

    /** Like {@link #start}, beside the old version: its services get no requests yet. */
    void stage(PluginBundle one, Set<String> excused) throws RefusedChangeException {
        starting(() -> parts.bundleSwitch().stage(one));
        awaitReady(one, excused);
    }

    void startOnly(PluginBundle one) throws RefusedChangeException {
        starting(() -> parts.bundleSwitch().start(one));
    }

    private void starting(NewBundleJudge.Step start) throws RefusedChangeException {
        try {
            start.run();
        } catch (RefusedChangeException why) {
            pause(0); // if the node stops, that is the reason
            throw new RefusedChangeException(why.reason(), ADVICE);
        }
    }

    void awaitReady(PluginBundle one, Set<String> excused) throws RefusedChangeException {
        while (!check(one, excused, true).isReady()) {
            pause();
        }
    }

    /** Throws if the bundle will never be ready. */
    BundleReadiness readiness(PluginBundle one, Set<String> excused) throws RefusedChangeException {
        return check(one, excused, false);
    }

    private BundleReadiness check(PluginBundle one, Set<String> excused, boolean isTimed)
            throws RefusedChangeException {
        try {
            return parts.bundleSwitch().check(one, excused, isTimed);
        } catch (RefusedChangeException why) {
            throw new RefusedChangeException(why.reason(), ADVICE);
        }
    }

    /** The judge of the new bundles, with the limit of {@code --max-errors}. */
    NewBundleJudge judge(double errorPercent) {
        return new NewBundleJudge(parts.servingStates(), new FailureRule(errorPercent), parts.time(), this::pause);
    }

    /** Whether a resolved bundle can leave and take state at all. */
    static boolean usesHandover(PluginBundle one) {
        BundleWiring wiring = bundle(one).adapt(BundleWiring.class);
        return wiring != null
                && wiring.getRequiredWires(PackageNamespace.PACKAGE_NAMESPACE).stream()
                        .map(wire -> wire.getCapability().getAttributes().get(PackageNamespace.PACKAGE_NAMESPACE))
                        .anyMatch(Handover.class.getPackageName()::equals);
    }

    /**
     * Loads all classes of both versions, since objects of the old one may be in use after it is uninstalled. A class
     * may fail if it does in the old version too, as those for tools do.
     */
    static void loadClasses(PluginBundle next, PluginBundle old) throws RefusedChangeException {
        Map<String, Throwable> faults = OwnClasses.load(bundle(next));
        if (bundle(old).adapt(BundleWiring.class) != null) {
            faults.keySet().removeAll(OwnClasses.load(bundle(old)).keySet());
        }
        if (!faults.isEmpty()) {
            Map.Entry<String, Throwable> first = faults.entrySet().iterator().next();
            throw new RefusedChangeException(
                    "class=" + first.getKey() + " cannot be loaded: " + first.getValue(), ADVICE);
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

    void awaitHttpListeners(int count) throws RefusedChangeException {
        long deadlineMs = parts.time().hiResClockMs() + BundleSwitch.READY_LIMIT_MS;
        while (httpListeners() < count) {
            if (parts.time().hiResClockMs() >= deadlineMs) {
                throw new RefusedChangeException("an HTTP listener does not open again", "the log says why");
            }
            pause();
        }
    }

    /** The components of a running bundle that are not ready. */
    Set<String> unsatisfied(PluginBundle one) {
        return parts.bundleSwitch().excusedBy(one);
    }

    /** Uninstalls a bundle that has no request in flight. */
    void uninstall(PluginBundle one) {
        one.leaveDistribution();
        parts.drainer().stopNow(one);
    }

    /** Waits a moment, unless the node stops. */
    void pause() throws RefusedChangeException {
        pause(STEP_NS);
    }

    void pause(long ns) throws RefusedChangeException {
        if (isNodeStopping()) {
            throw new RefusedChangeException("the node stops", "start it, and update again");
        }
        parts.time().sleep(TimeUnit.NANOSECONDS.toMillis(ns));
    }

    boolean isNodeStopping() {
        return framework.getState() != Bundle.ACTIVE || Thread.currentThread().isInterrupted();
    }

    static Bundle bundle(PluginBundle installed) {
        return Objects.requireNonNull(installed.bundle());
    }
}
