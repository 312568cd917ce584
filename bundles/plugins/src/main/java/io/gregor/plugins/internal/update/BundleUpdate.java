package io.gregor.plugins.internal.update;

import io.gregor.internal.handover.Handover;
import io.gregor.internal.plugin.Updates.Change;
import io.gregor.internal.plugin.Updates.Way;
import io.gregor.plugins.internal.deploy.DeployerParts;
import io.gregor.plugins.internal.deploy.Deployment;
import io.gregor.plugins.internal.deploy.PluginBundle;
import io.gregor.plugins.internal.deploy.StockBundles;
import io.gregor.plugins.internal.jar.RefusedJarException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes over the bundles of a plan: all of them, or none. Owned by the deployer thread. */
final class BundleUpdate {
    private static final Logger LOGGER = LoggerFactory.getLogger(BundleUpdate.class);

    private final BundleContext context;
    private final Deployment deployment;
    private final DeployerParts parts;
    private final NewBundles bundles;
    private final NodeServices services;
    private final Consumer<String> progress;

    /** Stopped, but installed until the next update: the command that has replaced the shell runs in the old one. */
    private final List<Bundle> stopped;

    /** The last step, after which there is no way back. */
    interface Commit {
        void run() throws IOException;
    }

    /** The takeovers of one update, in the order in which they begin. */
    private record Takeovers(
            SortedMap<Integer, Renewal> renewals, List<SideBySide> live, List<Takeover> waited, List<Renewal> own) {
        /** An earlier one may need a service of a later one to start again. */
        List<Takeover> lastFirst() {
            List<Takeover> all = new ArrayList<>(renewals.values());
            all.addAll(live);
            all.addAll(waited);
            all.addAll(own);
            Collections.reverse(all);
            return all;
        }
    }

    BundleUpdate(Handover handover, Deployment deployment, Consumer<String> progress) {
        this.context = handover.lasting();
        this.deployment = deployment;
        this.parts = deployment.parts();
        this.bundles = new NewBundles(context, parts);
        this.services = new NodeServices(handover);
        this.progress = progress;
        this.stopped = parts.state().work().stopped();
    }

    /** Carries out a plan without restarts. After an exception, the old bundles serve. */
    void run(UpdatePlan plan, Duration watch, Commit commit) throws RefusedJarException, IOException {
        stopped.stream().map(PluginBundle::ofStock).forEach(bundles::uninstall);
        stopped.clear();
        Takeovers all = new Takeovers(new TreeMap<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        try {
            for (Change change : plan.changes()) {
                install(change, plan.file(change), all);
            }
            renew(all.renewals().values(), watch);
            begin(all.live());
            if (!all.live().isEmpty()) {
                progress.accept("watching the new bundles");
                new HandlerWatch(parts.servingStates(), bundles, parts.time()).run(all.live(), watch);
            }
            begin(all.waited());
            begin(all.own());
            commit.run();
        } catch (RefusedJarException | IOException | RuntimeException | Error fault) {
            goBack(all, fault instanceof RefusedJarException why ? why.reason() : fault.toString());
            throw fault;
        }
        progress.accept("ending the old bundles");
        all.lastFirst().forEach(Takeover::keep);
    }

    /** Throws if a bundle does not serve again, after it has tried all. */
    private void goBack(Takeovers all, String reason) throws RefusedJarException {
        progress.accept("going back");
        StringBuilder faults = new StringBuilder();
        for (Takeover one : all.lastFirst()) {
            try {
                one.back();
            } catch (RefusedJarException why) {
                LOGGER.error("bundle does not start again: bundle={} reason={}", one.name(), why.reason());
                faults.append("; bundle=")
                        .append(one.name())
                        .append(" does not start again: ")
                        .append(why.reason());
            }
        }
        if (!faults.isEmpty()) {
            throw new RefusedJarException(reason + faults, "restart the node");
        }
    }

    private void renew(Collection<Renewal> renewals, Duration watch) throws RefusedJarException {
        if (renewals.isEmpty()) {
            return;
        }
        begin(renewals);
        progress.accept("watching the requests");
        try {
            new AnswerWatch(services, parts.servingStates(), bundles, parts.time()).run(watch);
        } catch (RefusedJarException why) {
            throw naming(renewals.stream().map(Renewal::name).collect(Collectors.joining(",")), why);
        }
    }

    private void install(Change change, Path jar, Takeovers all) throws RefusedJarException, IOException {
        String name = change.part();
        progress.accept("installing " + name);
        try {
            if (change.way() == Way.LIVE) {
                PluginBundle old = deployment.stock(name);
                all.live().add(new SideBySide(deployment, bundles, old, bundles.install(jar, old)));
                return;
            }
            PluginBundle old =
                    PluginBundle.ofStock(StockBundles.installed(context, name).orElseThrow(Deployment::uninstalled));
            PluginBundle next = bundles.install(jar, old);
            Runnable onKept = () -> stopped.add(NewBundles.bundle(old));
            StatefulBundle stateful = StatefulBundle.of(name).orElse(null);
            if (stateful == null) {
                all.waited().add(new StopAndStart(parts, bundles, old, next, onKept));
            } else if (stateful.equals(StatefulBundle.PLUGINS)) {
                Renewal own = new Renewal(parts, bundles, services, progress);
                all.own().add(own);
                own.add(stateful, old, next, onKept);
            } else {
                all.renewals()
                        .computeIfAbsent(stateful.round(), round -> new Renewal(parts, bundles, services, progress))
                        .add(stateful, old, next, () -> bundles.uninstall(old));
            }
        } catch (RefusedJarException why) {
            throw naming(name, why);
        }
    }

    private void begin(Collection<? extends Takeover> takeovers) throws RefusedJarException {
        for (Takeover one : takeovers) {
            progress.accept("starting " + one.name());
            try {
                one.begin();
            } catch (RefusedJarException why) {
                throw naming(one.name(), why);
            }
        }
    }

    /** The same refusal with the name of its bundle. */
    static RefusedJarException naming(String bundle, RefusedJarException why) {
        return new RefusedJarException("bundle=" + bundle + ": " + why.reason(), why.advice());
    }
}
