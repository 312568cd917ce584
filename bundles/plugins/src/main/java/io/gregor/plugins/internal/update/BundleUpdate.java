package io.gregor.plugins.internal.update;

import io.gregor.internal.plugin.Updates.Change;
import io.gregor.internal.plugin.Updates.Way;
import io.gregor.plugins.internal.deploy.DeployerParts;
import io.gregor.plugins.internal.deploy.Deployment;
import io.gregor.plugins.internal.deploy.PluginBundle;
import io.gregor.plugins.internal.jar.RefusedJarException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.osgi.framework.BundleContext;

/** Takes over the bundles of a plan: all of them, or none. Owned by the deployer thread. */
final class BundleUpdate {
    private final BundleContext context;
    private final Deployment deployment;
    private final DeployerParts parts;
    private final NewBundles bundles;
    private final Consumer<String> progress;

    /** The bundles that were stopped and started, by name. {@link Deployment} knows the others. */
    private final Map<String, PluginBundle> current = new HashMap<>();

    /** Stopped, but installed until the next update: the command that has replaced the shell runs in the old one. */
    private final List<PluginBundle> stopped = new ArrayList<>();

    /** The last step, after which there is no way back. */
    interface Commit {
        void run() throws IOException;
    }

    BundleUpdate(BundleContext context, Deployment deployment, Consumer<String> progress) {
        this.context = context;
        this.deployment = deployment;
        this.parts = deployment.parts();
        this.bundles = new NewBundles(context, parts);
        this.progress = progress;
    }

    /** Carries out a plan without restarts. After an exception, the old bundles serve. */
    void run(UpdatePlan plan, Duration watch, Commit commit) throws RefusedJarException, IOException {
        stopped.forEach(bundles::uninstall);
        stopped.clear();
        List<SideBySide> live = new ArrayList<>();
        List<Takeover> waited = new ArrayList<>();
        boolean isCommitted = false;
        try {
            for (Change change : plan.changes()) {
                install(change, plan.file(change), live, waited);
            }
            begin(live);
            if (!live.isEmpty()) {
                progress.accept("watching the new bundles");
                new HandlerWatch(parts.servingStates(), bundles, parts.time()).run(live, watch);
            }
            begin(waited);
            commit.run();
            isCommitted = true;
        } finally {
            progress.accept(isCommitted ? "ending the old bundles" : "going back");
            Collections.reverse(waited); // an earlier one may need a service of a later one
            Stream.concat(live.stream(), waited.stream()).forEach(isCommitted ? Takeover::keep : Takeover::back);
        }
    }

    private void install(Change change, Path jar, List<SideBySide> live, List<Takeover> waited)
            throws RefusedJarException, IOException {
        String name = change.part();
        progress.accept("installing " + name);
        try {
            if (change.way() == Way.LIVE) {
                PluginBundle old = deployment.stock(name);
                live.add(new SideBySide(deployment, bundles, old, bundles.install(jar, old)));
            } else {
                PluginBundle old = current(name);
                PluginBundle next = bundles.install(jar, old);
                waited.add(new StopAndStart(parts, bundles, old, next, () -> {
                    current.put(name, next);
                    stopped.add(old);
                }));
            }
        } catch (RefusedJarException why) {
            throw naming(name, why);
        }
    }

    private PluginBundle current(String name) throws RefusedJarException {
        PluginBundle known = current.get(name);
        if (known == null) {
            known = Stream.of(context.getBundles())
                    .filter(bundle -> name.equals(bundle.getSymbolicName()))
                    .findFirst()
                    .map(PluginBundle::ofStock)
                    .orElseThrow(Deployment::uninstalled);
            current.put(name, known);
        }
        return known;
    }

    private void begin(List<? extends Takeover> takeovers) throws RefusedJarException {
        for (Takeover one : takeovers) {
            progress.accept("starting " + one.next().name());
            try {
                one.begin();
            } catch (RefusedJarException why) {
                throw naming(one.next().name(), why);
            }
        }
    }

    /** The same refusal with the name of its bundle. */
    static RefusedJarException naming(String bundle, RefusedJarException why) {
        return new RefusedJarException("bundle=" + bundle + ": " + why.reason(), why.advice());
    }
}
