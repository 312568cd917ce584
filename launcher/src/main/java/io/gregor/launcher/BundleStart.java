package io.gregor.launcher;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleException;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.hooks.bundle.EventHook;
import org.osgi.framework.hooks.service.EventListenerHook;
import org.osgi.framework.launch.Framework;
import org.osgi.framework.startlevel.BundleStartLevel;
import org.osgi.framework.wiring.FrameworkWiring;
import org.osgi.service.log.LogService;
import org.osgi.service.log.LoggerFactory;
import org.slf4j.Logger;

/** Installs and starts the bundles of the distribution. Owned by the main thread. */
final class BundleStart {
    private static final Logger LOGGER = org.slf4j.LoggerFactory.getLogger(BundleStart.class);

    private final Framework framework;
    private final ExitRequest exit;

    BundleStart(Framework framework, ExitRequest exit) {
        this.framework = framework;
        this.exit = exit;
    }

    /**
     * Returns when the last start level is reached, or when the node has requested an exit.
     *
     * @param services registers further services before the first bundle starts
     * @throws StartRefusedException if a bundle cannot be installed
     */
    void run(List<PlacedBundle> bundles, Consumer<BundleContext> services) {
        long beganNs = System.nanoTime();
        try {
            framework.init();
            BundleContext context = framework.getBundleContext();
            context.registerService(
                    ObjIntConsumer.class, exit, FrameworkUtil.asDictionary(Map.of(ExitRequest.PROPERTY, true)));
            context.addBundleListener(new ServiceUsageCleanup(framework));
            watch(context, new DistributionBundles(bundles));
            for (PlacedBundle bundle : bundles) {
                install(context, bundle);
            }
            // Together, because each run of the resolver reads the engine's exports anew. A bundle that cannot be
            // resolved is reported when it starts.
            framework.adapt(FrameworkWiring.class).resolveBundles(null);
            services.accept(context);
            framework.start();
        } catch (BundleException fault) {
            throw new StartRefusedException("the framework cannot start: " + StartFaults.reason(fault), fault);
        }
        if (!exit.isRequested()) {
            Duration took = Duration.ofNanos(System.nanoTime() - beganNs);
            LOGGER.info("bundles started: count={} tookMs={}", bundles.size(), took.toMillis());
        }
    }

    private void watch(BundleContext context, DistributionBundles distribution) {
        NodeFailure failure = new NodeFailure(framework, exit);
        StartFaults faults = new StartFaults(distribution, failure);
        context.addFrameworkListener(faults);
        context.registerService(
                new String[] {LoggerFactory.class.getName(), LogService.class.getName()}, new BundleLog(faults), null);
        context.registerService(EventHook.class, new EssentialBundleWatch(framework, distribution, failure), null);
        context.registerService(EventListenerHook.class, new EssentialServiceWatch(failure), null);
    }

    private static void install(BundleContext context, PlacedBundle placed) {
        try {
            Bundle bundle = context.installBundle(placed.location());
            bundle.adapt(BundleStartLevel.class).setStartLevel(placed.startLevel());
            bundle.start();
        } catch (BundleException fault) {
            throw new StartRefusedException(
                    "bundle cannot be installed: jar=" + placed.jar() + " reason=" + StartFaults.reason(fault), fault);
        }
    }
}
