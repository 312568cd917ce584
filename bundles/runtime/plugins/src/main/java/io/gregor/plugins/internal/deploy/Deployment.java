package io.gregor.plugins.internal.deploy;

import io.gregor.internal.plugin.Plugins.Outcome;
import io.gregor.internal.plugin.Plugins.State;
import io.gregor.internal.plugin.Requester;
import io.gregor.internal.resident.plugins.PluginsState.PluginCode;
import io.gregor.internal.resident.plugins.PluginsState.Snapshot;
import io.gregor.plugins.internal.jar.JarIntake;
import io.gregor.plugins.internal.jar.RefusedChangeException;
import io.gregor.plugins.internal.scan.DeployScanner;
import io.gregor.plugins.internal.switching.PluginBundle;
import io.gregor.plugins.internal.switching.ReplacedPluginDrainer;
import io.gregor.plugins.internal.switching.StepTimes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;

/**
 * Installs the plugins that {@link FileArrivals} accepts, and groups them by symbolic name. Several files may hold versions of one plugin, and
 * only one version may serve, so {@link VersionSelector} then chooses among them. Owned by the deployer thread.
 */
public final class Deployment implements DeployScanner.Receiver {

    private static final long SOON_MS = 20;
    private static final long LATER_MS = 1_000;

    private final Path directory;
    private final DeployerParts parts;
    private final StockBundles stock;
    private final VersionSelector selector;
    private final Map<String, PluginVersions> byName = new TreeMap<>();
    private final FileArrivals arrivals;
    private final EarlyImporters earlyImporters;

    private final ServingOrder order;
    private final DeployWriter writer;
    private final PendingRemovals removals;
    private final RemovalLosses removalLosses;
    private final Protections protections;
    private final Libraries libraries;
    private final StandIns standIns;
    private final Reconfigurer reconfigurer;
    private volatile boolean isStarted;

    public Deployment(BundleContext context, Path directory, DeployerParts parts, BooleanSupplier isNodeReady) {
        this.directory = directory;

        this.parts = parts;
        this.order = new ServingOrder(directory.resolveSibling("serving.json"));
        this.arrivals = new FileArrivals(parts, order, new Arrived());
        this.earlyImporters = new EarlyImporters(byName.values(), arrivals::changed);
        this.stock = new StockBundles(context);
        this.libraries = new Libraries(context, directory, parts, this::shown);
        this.standIns = new StandIns(directory, parts);
        this.selector = new VersionSelector(parts, libraries, standIns, isNodeReady, this::codeWith);
        this.reconfigurer = new Reconfigurer(this, byName, selector, isNodeReady);
        this.removals = new PendingRemovals(this, byName, selector);
        this.protections = new Protections(directory.resolveSibling("protections.json"), parts.servingStates());
        protections.load();
        this.removalLosses = new RemovalLosses(this, byName, removals, context);
        this.writer = new DeployWriter(
                this,
                directory,
                byName,
                selector,
                arrivals,
                new KeptJars(directory, parts.state().work().handled()),
                order);
    }

    /** Replaces this object's state with the snapshot that the previous version of this bundle has left. No plugin is started or stopped. */
    public void restore(Snapshot left) {
        new VersionSnapshots(byName, parts.drainer())
                .restore(left.versions(), parts.time().nanoseconds());
        arrivals.restore(left.unaccepted());
        parts.starts()
                .configurations()
                .restore(Stream.concat(shown().stream(), libraries.shown().stream())
                        .toList());
        libraries.offerToCompiler(byName.values());
        order.load();
        protections.load();
        isStarted = left.isStarted();
        if (isStarted) {
            selector.start();
        }
    }

    /** Returns the state that the next version of this bundle needs in order to continue; see {@link #restore}. */
    public Snapshot snapshot() {
        return new Snapshot(isStarted, new VersionSnapshots(byName, parts.drainer()).take(), arrivals.snapshot());
    }

    /** Cancels the compiler, and completes the {@code plugin:remove} commands that still wait for an older version to serve, because the deployer is stopping. */
    public void endCommands() {
        parts.intake().sources().cancel();
        removals.end();
    }

    @Override
    public void changed(Path file) {
        if (isStarted) {
            arrivals.changed(file);
        } else {
            arrivals.found(file);
        }
    }

    @Override
    public void mayHaveChanged(Path file) {
        if (!arrivals.hasTaken(file)) {
            changed(file);
        }
    }

    @Override
    public void configured(Path cfg) {
        parts.starts().configurations().readNow(cfg);
    }

    @Override
    public void deleted(Path file) {
        arrivals.deleted(file);
    }

    private void take(Path file, JarIntake.CheckedJar taken, long place, StepTimes times)
            throws RefusedChangeException, IOException {
        String name = taken.manifest().symbolicName();
        PluginVersions all;
        try {
            all = versionsOf(name);
        } catch (RefusedChangeException why) {
            taken.delete();
            throw why;
        }
        PluginBundle plugin =
                PluginBundle.ofJar(taken.manifest(), file, place, parts.time().milliseconds());
        plugin.times(times);
        if (!isStarted) {
            plugin.markPresentAtStartup();
        }
        all.add(plugin);
        if (all.wanted().orElse(null) == plugin) {
            selector.install(all, plugin, taken);
        } else {
            taken.delete();
        }
        reconcileWithUnresolved(all);
        removeOtherNames(file, name);
        earlyImporters.follow(all, plugin, taken.changedNs());
    }

    /**
     * Moves a newly arrived plugin towards serving, and retries the plugins that OSGi could not resolve, because the new bundle may export their missing
     * packages. All of these plugins are installed before any plugin starts, since they may need each other.
     */
    void reconcileWithUnresolved(PluginVersions arrived) {
        List<PluginVersions> others =
                byName.values().stream().filter(all -> all != arrived).toList();
        others.forEach(selector::reinstallUnresolved);
        selector.reconcile(arrived);
        others.forEach(selector::reconcile);
    }

    /** Throws if the symbolic name belongs to one of Gregor's own bundles that cannot be replaced while the node runs. */
    public void checkReplaceable(String name) throws RefusedChangeException {
        versionsOf(name);
    }

    /** Returns the versions of the plugin with this symbolic name, and creates an entry if there is none. {@link #poll} discards empty entries. */
    PluginVersions versionsOf(String name) throws RefusedChangeException {
        PluginVersions known = byName.get(name);
        if (known == null) {
            Optional<Bundle> own = stock.find(name);
            known = own.isPresent()
                    ? PluginVersions.ofStock(PluginBundle.ofStock(own.get()))
                    : new PluginVersions(name);
            byName.put(name, known);
        }
        return known;
    }

    /** Removes the plugins that this file contained under any other symbolic name. */
    private void removeOtherNames(Path file, String name) {
        for (PluginVersions others : List.copyOf(byName.values())) {
            if (!others.name().equals(name) && !others.of(file).isEmpty()) {
                others.remove(file);
                selector.reconcile(others);
            }
        }
    }

    /** Returns whether the named plugin has a candidate, which is a version that has started and will serve once it is ready. */
    public boolean hasCandidate(String name) {
        PluginVersions known = byName.get(name);
        return known != null && known.candidate() != null;
    }

    /** Returns the path of this version's code: its deployed file, the jar compiled from its source file, or a saved copy if its jar was overwritten. */
    public Path contentOf(PluginBundle version) {
        return standIns.contentOf(version);
    }

    /** Returns whether the node, at startup, found that this file again holds a version that had been deleted or overwritten, as after restoring a backup. */
    public boolean hasReturned(Path file) {
        return order.hasReturned(file);
    }

    /** Returns the serving version of the plugin with this symbolic name, or null if no version serves. */
    public @Nullable PluginBundle serving(String name) {
        PluginVersions known = byName.get(name);
        return known == null ? null : known.serving();
    }

    /** Returns Gregor's own ("stock") bundle with this symbolic name, even if a plugin currently serves in place of that bundle. */
    public PluginBundle stock(String name) throws RefusedChangeException {
        return versionsOf(name).stock().orElseThrow(Deployment::uninstalled);
    }

    /** Returns the error for an attempt to update one of Gregor's own bundles that has been uninstalled. */
    public static RefusedChangeException uninstalled() {
        return new RefusedChangeException("it has been uninstalled", "restart the node first");
    }

    /** Records this bundle as Gregor's own bundle of its name; see {@link #stock}. The caller must switch to this bundle and drain the previous bundle. */
    public void replaceStock(PluginBundle next) {
        Objects.requireNonNull(byName.get(next.name())).replaceStock(next);
    }

    /** Switches all requests to {@code next}, which an update has started. {@code next} and the serving version come from the same file. */
    public void renew(PluginBundle next) {
        selector.renew(Objects.requireNonNull(byName.get(next.name())), next);
    }

    /** Whether {@link #start} was called. Any thread. */
    public boolean isStarted() {
        return isStarted;
    }

    /** Removes the plugin versions that came from a file which no longer exists. An older version from another file, if there is any, serves again. */
    public void gone(Path file) {

        arrivals.forget(file);
        order.deleted(file);
        removeOtherNames(file, "");
        parts.intake().sources().forget(file);
    }

    /** Makes the classes of the plugins that were found at startup loadable, because the node's configuration may name those classes. */
    public void prepareFound() {
        if (!isStarted) {
            libraries.offerToCompiler(byName.values());
            arrivals.compileFound();
            libraries.resolveFound();
        }
    }

    /** Starts the installed plugins and checks their readiness once. Called when every role has a dispatcher. */
    public void start() {
        prepareFound();
        isStarted = true;
        selector.start();
        arrivals.checkDirectory(directory);
        for (PluginBundle standIn : standIns.overwritten(shown())) {
            try {
                versionsOf(standIn.name()).addOverwritten(standIn);
            } catch (RefusedChangeException why) {
                parts.report().refused(standIn, why, null);
            }
        }
        byName.values().forEach(selector::reconcile);
        libraries.offerToCompiler(byName.values());
        arrivals.start();
        byName.values().forEach(selector::poll);
        order.tidy(directory);
        order.configured(directory, parts.starts().configurations().fingerprints(), true);
    }

    /** Whether there are no jars, not even refused ones. */
    public boolean isEmpty() {
        return byName.isEmpty() && arrivals.isEmpty();
    }

    /** Advances all pending version switches, drains and removals. Returns the milliseconds until the next poll is due. */
    public long poll() {
        boolean isSoon = false;
        boolean isLater = false;
        if (libraries.offerToCompiler(byName.values())) {
            arrivals.recompile(shown());
        }
        long arrivalsMs = arrivals.poll(isStarted);
        for (PluginVersions all : List.copyOf(byName.values())) {
            isSoon |= selector.poll(all);
            isLater |= all.inOrder().stream().anyMatch(one -> one.state() == State.WAITING);
        }
        long drainMs = parts.drainer().poll();
        byName.values().removeIf(PluginVersions::isEmpty);
        if (isStarted) {
            libraries.poll();
            protections.follow(this);
            isLater |= !protections.isStored();
            standIns.store(byName.values());
            order.configured(directory, parts.starts().configurations().fingerprints(), false);
        }
        removals.poll();
        long nextMs = isSoon ? SOON_MS : isLater ? LATER_MS : ReplacedPluginDrainer.NEVER;
        return Math.min(Math.min(drainMs, nextMs), arrivalsMs);
    }

    /**
     * Removes one file of the plugin with this symbolic name or file name, by renaming the file to {@code *.removed}. An older version of the plugin
     * from another file may then serve again.
     */
    public void remove(String name, Requester requester, boolean isForced, CompletableFuture<Outcome> outcome) {
        removals.begin(name, requester, isForced, outcome);
    }

    public Protections protections() {
        return protections;
    }

    public RemovalLosses removalLosses() {
        return removalLosses;
    }

    /** Returns all plugin versions for display, including refused and draining versions, but without Gregor's own bundles. */
    public List<PluginBundle> shown() {
        List<PluginBundle> all = new ArrayList<>(arrivals.shown());
        byName.values().forEach(one -> all.addAll(one.inOrder()));
        parts.drainer().leaving().stream().filter(one -> !all.contains(one)).forEach(all::add);
        all.removeIf(PluginBundle::isStock);
        return all;
    }

    /** Returns the code of the installed versions. For each plugin, the serving version comes first, followed by the other versions, newest first. */
    public List<PluginCode> installed() {
        return byName.values().stream().flatMap(all -> all.installed().stream()).toList();
    }

    /** Returns the code that all plugins will have once {@code next} serves, together with any other versions on trial that are being kept in the same step. */
    List<PluginCode> codeWith(PluginBundle next) {
        Map<String, List<PluginCode>> code = new TreeMap<>();
        byName.forEach((name, all) -> code.put(name, all.installed()));
        Stream.concat(writer.coming().stream(), Stream.of(next))
                .forEach(one ->
                        code.put(one.name(), Stream.ofNullable(one.code()).toList()));
        return code.values().stream().flatMap(List::stream).toList();
    }

    public DeployWriter writer() {
        return writer;
    }

    public Libraries libraries() {
        return libraries;
    }

    public Reconfigurer reconfigurer() {
        return reconfigurer;
    }

    /** Returns the deployer's helper objects, which the trial of a plugin version uses too. */
    public DeployerParts parts() {
        return parts;
    }

    private final class Arrived implements FileArrivals.Versions {
        @Override
        public void accept(Path file, JarIntake.CheckedJar taken, long place, StepTimes times)
                throws RefusedChangeException, IOException {
            take(file, taken, place, times);
        }

        @Override
        public void overwritten(Path file) {
            byName.values().forEach(all -> all.overwrite(file));
            byName.values().forEach(selector::reconcile);
        }

        @Override
        public void gone(Path file) {
            Deployment.this.gone(file);
        }
    }
}
