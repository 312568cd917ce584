package io.gregor.plugins.internal.update;

import io.gregor.internal.handover.Handover;
import io.gregor.internal.plugin.Updates.Change;
import io.gregor.internal.plugin.Updates.Order;
import io.gregor.plugins.internal.deploy.DeployerParts;
import io.gregor.plugins.internal.deploy.Deployment;
import io.gregor.plugins.internal.deploy.StockBundles;
import io.gregor.plugins.internal.jar.RefusedChangeException;
import io.gregor.plugins.internal.judge.FailureRule;
import io.gregor.plugins.internal.judge.NewBundleJudge;
import io.gregor.plugins.internal.switching.PluginBundle;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
            SortedMap<Integer, HandOverTakeover> rounds,
            List<SideBySide> live,
            List<Takeover> waited,
            List<HandOverTakeover> own) {
        /** An earlier one may need a service of a later one to start again. */
        List<Takeover> lastFirst() {
            List<Takeover> all = new ArrayList<>(rounds.values());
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
        this.services = NodeServices.of(handover, parts.time());
        this.progress = progress;
        this.stopped = parts.state().work().stopped();
    }

    /** Carries out a plan without restarts. After an exception, the old bundles serve. */
    void run(UpdatePlan plan, Order order, Commit commit) throws RefusedChangeException, IOException {
        stopped.stream().map(PluginBundle::ofStock).forEach(bundles::uninstall);
        stopped.clear();
        NewBundleJudge judge =
                bundles.judge(Objects.requireNonNullElse(order.errorPercent(), FailureRule.DEFAULT_PERCENT));
        Takeovers all = new Takeovers(new TreeMap<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        try {
            for (Change change : plan.changes()) {
                install(change.part(), plan.file(change), all);
            }
            for (Map.Entry<PluginBundle, Path> plugin : plan.plugins().renewed().entrySet()) {
                all.waited().add(PluginRenewal.install(deployment, bundles, plugin.getKey(), plugin.getValue()));
            }
            handOver(all.rounds().values(), judge, order.watch());
            begin(all.live());
            if (!all.live().isEmpty()) {
                progress.accept("watching the new bundles");
                judge.watchHandlers(all.live(), order.watch());
            }
            begin(all.waited());
            begin(all.own());
            commit.run();
        } catch (RefusedChangeException | IOException | RuntimeException | Error fault) {
            goBack(all, fault instanceof RefusedChangeException why ? why.reason() : fault.toString());
            throw fault;
        }
        progress.accept("ending the old bundles");
        all.lastFirst().forEach(Takeover::keep);
    }

    /** Throws if a bundle does not serve again, after it has tried all. */
    private void goBack(Takeovers all, String reason) throws RefusedChangeException {
        progress.accept("going back");
        StringBuilder faults = new StringBuilder();
        for (Takeover one : all.lastFirst()) {
            try {
                one.back();
            } catch (RefusedChangeException why) {
                LOGGER.error("bundle does not start again: bundle={} reason={}", one.name(), why.reason());
                faults.append("; bundle=")
                        .append(one.name())
                        .append(" does not start again: ")
                        .append(why.reason());
            }
        }
        if (!faults.isEmpty()) {
            throw new RefusedChangeException(reason + faults, "restart the node");
        }
    }

    private void handOver(Collection<HandOverTakeover> rounds, NewBundleJudge judge, Duration watch)
            throws RefusedChangeException {
        if (rounds.isEmpty()) {
            return;
        }
        begin(rounds);
        progress.accept("watching the requests");
        try {
            judge.watchRequests(services::inFlight, watch);
        } catch (RefusedChangeException why) {
            throw naming(rounds.stream().map(HandOverTakeover::name).collect(Collectors.joining(",")), why);
        }
    }

    private void install(String name, Path jar, Takeovers all) throws RefusedChangeException, IOException {
        UpdateHeader header = UpdateHeader.of(jar);
        progress.accept("installing " + name);
        try {
            if (header.kind() == UpdateHeader.Kind.SIDE_BY_SIDE) {
                PluginBundle old = deployment.stock(name);
                all.live().add(new SideBySide(deployment, bundles, old, bundles.install(jar, old)));
                return;
            }
            PluginBundle old =
                    PluginBundle.ofStock(StockBundles.installed(context, name).orElseThrow(Deployment::uninstalled));
            PluginBundle next = bundles.install(jar, old);
            Runnable onKept = () -> stopped.add(NewBundles.bundle(old));
            if (header.kind() == UpdateHeader.Kind.STOP_START) {
                all.waited().add(new StopAndStart(parts, bundles, old, next, onKept));
            } else if (header.isLast()) {
                HandOverTakeover own = newRound();
                all.own().add(own);
                own.add(header, old, next, onKept);
            } else {
                all.rounds()
                        .computeIfAbsent(header.round(), round -> newRound())
                        .add(header, old, next, () -> bundles.uninstall(old));
            }
        } catch (RefusedChangeException why) {
            throw naming(name, why);
        }
    }

    private HandOverTakeover newRound() {
        return new HandOverTakeover(
                parts, new PauseStarter(services, bundles, progress), new SelfCall(services)::isAnswered);
    }

    private void begin(Collection<? extends Takeover> takeovers) throws RefusedChangeException {
        for (Takeover one : takeovers) {
            progress.accept("starting " + one.name());
            try {
                one.begin();
            } catch (RefusedChangeException why) {
                throw naming(one.name(), why);
            }
        }
    }

    /** The same refusal with the name of its bundle. */
    static RefusedChangeException naming(String bundle, RefusedChangeException why) {
        return new RefusedChangeException("bundle=" + bundle + ": " + why.reason(), why.advice());
    }
}
