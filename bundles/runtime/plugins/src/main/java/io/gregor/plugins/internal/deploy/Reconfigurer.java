package io.gregor.plugins.internal.deploy;

import io.gregor.internal.plugin.Plugins.State;
import io.gregor.plugins.internal.cfg.CfgChoice;
import io.gregor.plugins.internal.cfg.CfgValues;
import io.gregor.plugins.internal.cfg.ConfiguredStart;
import io.gregor.plugins.internal.cfg.PluginConfigurations;
import io.gregor.plugins.internal.cfg.UnappliedFiles;
import io.gregor.plugins.internal.jar.JarIntake;
import io.gregor.plugins.internal.jar.RefusedChangeException;
import io.gregor.plugins.internal.switching.BundleFiles;
import io.gregor.plugins.internal.switching.BundleReadiness;
import io.gregor.plugins.internal.switching.Imports;
import io.gregor.plugins.internal.switching.OfferedService;
import io.gregor.plugins.internal.switching.PluginBundle;
import io.gregor.plugins.internal.switching.ReplacedPluginDrainer;
import java.io.IOException;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.osgi.framework.Bundle;

/**
 * Brings the values of changed {@code .cfg} files to the plugins that run. Declarative Services would stop a component
 * before it tries the new values, and a filter would be missing meanwhile, or for good. So a second copy of the plugin
 * starts with them, and replaces the first as a new version does. Owned by the deployer thread.
 */
public final class Reconfigurer {

    private final Deployment deployment;
    private final Map<String, PluginVersions> byName;
    private final VersionSelector selector;
    private final BooleanSupplier isNodeReady;
    private final DeployerParts parts;
    private final ConfiguredStart starts;
    private final PluginConfigurations configurations;
    private final UnappliedFiles unapplied;
    private boolean hasPolled;

    /** What a plugin must do with new values, besides starting. The excused components need not be ready. */
    private record Demand(Set<String> excused, boolean mustBeReady, boolean mustBeCalled) {
        static final Demand ALL = new Demand(Set.of(), true, true);
    }

    Reconfigurer(
            Deployment deployment,
            Map<String, PluginVersions> byName,
            VersionSelector selector,
            BooleanSupplier isNodeReady) {
        this.deployment = deployment;
        this.byName = byName;
        this.selector = selector;
        this.isNodeReady = isNodeReady;
        parts = deployment.parts();
        starts = parts.starts();
        configurations = starts.configurations();
        unapplied = new UnappliedFiles(starts, parts.report()::unapplied, parts.time());
    }

    /**
     * Applies what has changed. A trial compares two bundles, so its plugin waits until it has ended. Returns the
     * milliseconds until the next poll is due.
     */
    public long poll(List<PluginBundle> onTrial) {
        if (!deployment.isStarted()) {
            return ReplacedPluginDrainer.NEVER;
        }
        configurations.forgetAllBut(plugins(onTrial));
        long nextMs = ReplacedPluginDrainer.NEVER;
        for (PluginVersions all : List.copyOf(byName.values())) {
            if (onTrial.stream().noneMatch(one -> one.name().equals(all.name()))
                    && !configurations.isOnTrial(all.serving())) {
                boolean isRetried = retry(all);
                nextMs = follow(all) || isRetried ? 0 : nextMs;
            }
        }
        unapplied.update(plugins(onTrial));
        hasPolled = true;
        return nextMs;
    }

    /** The files that have no effect, for the plugin list. */
    public Collection<PluginBundle> shown() {
        return unapplied.shown();
    }

    /** Refuses a PID that neither a deployed plugin nor one of these reads. */
    public void checkRead(String pid, List<PluginBundle> onTrial) throws RefusedChangeException {
        unapplied.checkRead(pid, plugins(onTrial));
    }

    /** A version whose file is deleted is not listed, but serves until the next one is ready. */
    private List<PluginBundle> plugins(List<PluginBundle> onTrial) {
        Set<PluginBundle> all = new LinkedHashSet<>(onTrial);
        all.addAll(deployment.shown());
        all.addAll(deployment.libraries().shown());
        byName.values().stream()
                .map(PluginVersions::serving)
                .filter(Objects::nonNull)
                .forEach(all::add);
        return List.copyOf(all);
    }

    /** Gives the versions that wait or have failed another try, as a restart would. Returns whether there was any. */
    private boolean retry(PluginVersions all) {
        boolean isRetried = false;
        for (PluginBundle one : all.inOrder()) {
            boolean waits = one == all.candidate() || all.parked().contains(one);
            if ((one.state() == State.BROKEN || waits) && starts.takeChange(one)) {
                if (one == all.candidate()) {
                    all.candidate(null);
                }
                all.unpark(one);
                parts.bundleSwitch().discard(one);
                one.become(State.BEHIND, "", parts.time().milliseconds());
                isRetried = true;
            }
        }
        if (isRetried) {
            selector.reconcile(all);
        }
        return isRetried;
    }

    /** Returns whether it has started the serving version anew. */
    private boolean follow(PluginVersions all) {
        PluginBundle serving = all.serving();
        if (serving == null
                || serving.isStock()
                || serving.isFileGone()
                || bundle(serving).getState() != Bundle.ACTIVE) {
            return false;
        }
        CfgChoice choice = configurations.choice(serving);
        if (!configurations.isKept(serving)) {
            if (serving.state() == State.LIVE) {
                keep(serving);
            } else if (isNodeReady.getAsBoolean()) {
                keepOrGoBack(all, serving, choice);
                return true;
            }
        }
        // A new version may accept what the previous one has refused. A restart changes nothing, though.
        boolean isUntried = starts.takeUntried(serving) && hasPolled;
        if ((choice.wanted().equals(configurations.given(serving)) && !configurations.takeNewSecrets(serving))
                || (configurations.refusal(serving).isPresent() && !isUntried)) {
            return false;
        }
        try {
            apply(all, choice.wanted(), asGoodAs(serving));
        } catch (RefusedChangeException why) {
            configurations.refuse(serving, why.reason());
        }
        return true;
    }

    /** A version has started with new values, and waits. They are to blame if it works with the last good ones. */
    private void keepOrGoBack(PluginVersions all, PluginBundle serving, CfgChoice choice) {
        String reason = configurations.secrets().apply(serving.reason());
        CfgValues given = configurations.given(serving);
        try {
            if (choice.lastGood().orElse(given).equals(given)) {
                keep(serving);
            } else {
                configurations.refuse(apply(all, choice.lastGood().orElseThrow(), Demand.ALL), reason);
            }
        } catch (RefusedChangeException noBetter) {
            keep(serving);
        }
    }

    /** A component that gets its first values may go on to wait for a service. */
    private Demand asGoodAs(PluginBundle serving) {
        return new Demand(
                parts.bundleSwitch().excusedBy(serving),
                parts.readinessCheck().unconfigured(bundle(serving)).isEmpty(),
                serving.state() == State.LIVE);
    }

    private void keep(PluginBundle serving) {
        parts.report().configured(serving, configurations.keep(serving));
    }

    /** Returns the version that serves with the values. */
    private PluginBundle apply(PluginVersions all, CfgValues values, Demand demand) throws RefusedChangeException {
        PluginBundle serving = Objects.requireNonNull(all.serving());
        if (isReplaceable(serving)) {
            serving = replace(all, serving, values, demand, deployment.libraries()::provideForCopy);
        } else {
            restart(serving, values, demand);
        }
        keep(serving);
        return serving;
    }

    /** Whether a second copy of a plugin can start with new values beside the first. */
    public static boolean isReplaceable(PluginBundle serving) {
        return Imports.dependents(bundle(serving)).isEmpty()
                && OfferedService.of(bundle(serving)).stream()
                        .flatMap(one -> one.types().stream())
                        .anyMatch(OfferedService::isForNode);
    }

    /** The serving plugins that read one of these PIDs. */
    public List<PluginBundle> readers(Set<String> pids) {
        return byName.values().stream()
                .flatMap(all -> Stream.ofNullable(all.serving()))
                .filter(one -> !Collections.disjoint(configurations.choice(one).pids(), pids))
                .toList();
    }

    /** The serving plugins that accept one of these installed libraries in place of their own, directly or through others. */
    public List<PluginBundle> importers(List<Bundle> libraries) {
        List<PluginBundle> serving = byName.values().stream()
                .flatMap(all -> Stream.ofNullable(all.serving()))
                .filter(one -> !one.isStock() && !one.isFileGone())
                .toList();
        List<Bundle> moving = serving.stream()
                .map(Reconfigurer::bundle)
                .filter(one -> libraries.stream().anyMatch(next -> Imports.wouldMove(one, next)))
                .toList();
        return serving.stream()
                .filter(one -> moving.contains(bundle(one))
                        || !Collections.disjoint(Imports.librariesOf(List.of(bundle(one))), moving))
                .sorted(Comparator.comparingInt(
                        one -> Imports.librariesOf(List.of(bundle(one))).size()))
                .toList();
    }

    /** Replaces the {@link #importers} of these live libraries with copies that use them. One that fails keeps its own. */
    public void moveTo(List<Bundle> libraries) {
        for (PluginBundle serving : importers(libraries)) {
            try {
                replace(
                        deployment.versionsOf(serving.name()),
                        serving,
                        configurations.given(serving),
                        asGoodAs(serving),
                        deployment.libraries()::provideFor);
            } catch (RefusedChangeException why) {
                parts.report().refused(serving, why, serving);
            }
        }
    }

    /** Starts a plugin that is not {@link #isReplaceable} anew with these values, and stores nothing. It keeps its values if it refuses those. */
    public void restart(PluginBundle serving, CfgValues values) throws RefusedChangeException {
        restart(serving, values, asGoodAs(serving));
    }

    private PluginBundle replace(
            PluginVersions all, PluginBundle serving, CfgValues values, Demand demand, Consumer<PluginBundle> resolver)
            throws RefusedChangeException {
        PluginBundle copy = installCopy(serving);
        try {
            resolver.accept(copy);
            starts.prescribe(copy, values);
            parts.bundleSwitch().stage(copy);
            check(copy, serving, demand);
            var _ = selector.prepareClasses(all, copy).commit();
        } catch (RefusedChangeException why) {
            parts.bundleSwitch().discard(copy);
            throw why;
        }
        swap(all, copy);
        return copy;
    }

    /** Lets a copy of the serving version, which is ready, serve in its place. */
    void swap(PluginVersions all, PluginBundle copy) {
        PluginBundle serving = Objects.requireNonNull(all.serving());
        parts.bundleSwitch().keep(copy, serving);
        all.replaceServing(copy);
        copy.become(serving.state(), serving.reason(), parts.time().milliseconds());
        copy.served();
        serving.become(State.LEAVING, "", parts.time().milliseconds());
    }

    private PluginBundle installCopy(PluginBundle serving) throws RefusedChangeException {
        try {
            JarIntake.CheckedJar taken = parts.intake()
                    .copyOfInstalled(
                            BundleFiles.jar(serving.bundle()).orElseThrow(() -> new IOException("it is gone")));
            PluginBundle copy = PluginBundle.ofJar(
                    taken.manifest(),
                    serving.file(),
                    serving.dropOrder(),
                    parts.time().milliseconds());
            parts.installer().install(copy, taken);
            return copy;
        } catch (IOException fault) {
            throw new RefusedChangeException(
                    "the plugin's jar cannot be copied: " + fault, "check the disk of the home");
        }
    }

    /** For a library, whose importers would not see a copy, and for a bundle that the node does not call, which may hold a port. */
    private void restart(PluginBundle serving, CfgValues values, Demand demand) throws RefusedChangeException {
        CfgValues before = configurations.given(serving);
        // A plugin that waits for its first values is staged, or clients would see its APIs although the values are
        // refused.
        boolean isStaged = serving.state() == State.WAITING
                && OfferedService.of(bundle(serving)).isEmpty();
        try {
            restart(serving, values, isStaged);
            check(serving, serving, demand);
        } catch (RefusedChangeException why) {
            restart(serving, before, isStaged);
            var _ = parts.readinessCheck().check(bundle(serving), Set.of()); // activates its services
            throw why;
        } finally {
            if (isStaged) {
                parts.bundleSwitch().keep(serving, null);
            }
        }
    }

    private void restart(PluginBundle serving, CfgValues values, boolean isStaged) throws RefusedChangeException {
        parts.installer().stop(serving);
        starts.prescribe(serving, values);
        if (isStaged) {
            parts.bundleSwitch().stage(serving);
        } else {
            parts.bundleSwitch().start(serving);
        }
    }

    /** Refuses the values if a component fails with them, or if the plugin does not meet the demand. */
    private void check(PluginBundle started, PluginBundle serving, Demand demand) throws RefusedChangeException {
        // Only a copy can take its time, because the first one serves meanwhile.
        BundleReadiness readiness = started != serving && serving.state() == State.LIVE
                ? parts.bundleSwitch().await(started, demand.excused())
                : parts.bundleSwitch().check(started, demand.excused(), true);
        if (demand.mustBeReady() && !readiness.isReady()) {
            throw new RefusedChangeException(readiness.reason(), readiness.advice());
        }
        Optional<String> flaw = parts.uncalledFilters()
                .reason(started)
                .or(() -> parts.idlePlugins().reason(started).map(RefusedChangeException::reason));
        if (demand.mustBeCalled() && flaw.isPresent()) {
            throw new RefusedChangeException(configurations.secrets().apply(flaw.get()), "correct the file");
        }
    }

    private static Bundle bundle(PluginBundle plugin) {
        return Objects.requireNonNull(plugin.bundle());
    }
}
