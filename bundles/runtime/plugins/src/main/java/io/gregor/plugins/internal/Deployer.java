package io.gregor.plugins.internal;

import io.gregor.internal.handover.Handover;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.plugin.Plugins;
import io.gregor.internal.plugin.Plugins.Outcome;
import io.gregor.internal.plugin.Plugins.Plugin;
import io.gregor.internal.plugin.Plugins.State;
import io.gregor.internal.plugin.Plugins.Terms;
import io.gregor.internal.plugin.Requester;
import io.gregor.internal.plugin.Updates;
import io.gregor.internal.resident.plugins.PluginsState;
import io.gregor.internal.resident.plugins.PluginsState.PluginCode;
import io.gregor.internal.resident.plugins.PluginsState.Snapshot;
import io.gregor.internal.status.StatusSource;
import io.gregor.plugins.internal.cfg.CfgSecrets;
import io.gregor.plugins.internal.deploy.ClassSwitch;
import io.gregor.plugins.internal.deploy.DeployReport;
import io.gregor.plugins.internal.deploy.DeployerParts;
import io.gregor.plugins.internal.deploy.DeployerQueue;
import io.gregor.plugins.internal.deploy.Deployment;
import io.gregor.plugins.internal.deploy.RemovalCheck;
import io.gregor.plugins.internal.jar.JarIntake;
import io.gregor.plugins.internal.jar.RefusedChangeException;
import io.gregor.plugins.internal.scan.DeployScanner;
import io.gregor.plugins.internal.switching.PluginBundle;
import io.gregor.plugins.internal.switching.RoleServingStates;
import io.gregor.plugins.internal.trial.PluginDigests;
import io.gregor.plugins.internal.trial.PluginRollouts;
import io.gregor.plugins.internal.trial.Trials;
import io.gregor.plugins.internal.update.Updater;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Time;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.runtime.ServiceComponentRuntime;

/**
 * The entry point for all operations on plugins. It queues them for the deployer thread and publishes the resulting
 * states. Shared: any thread.
 */
public final class Deployer implements Plugins {
    /** A task that takes longer ends by itself later, and the next deployer waits for that. */
    private static final long RETIRE_LIMIT_MS = 5_000;

    /** A service's event comes before its component has the new state, so the deployer looks again after this time. */
    private static final long SETTLE_MS = 250;

    private final AtomicBoolean hasServiceChanged = new AtomicBoolean();
    private final DeployerParts parts;
    private final AtomicReference<Snapshot> snapshot;
    private final Deployment deployment;
    private final DeployScanner scanner;
    private final Trials trials;
    private final DeployerThread thread;
    private final PluginListing shown;
    private final Host host;
    private final PluginRollouts rollouts;
    private final PluginDigests digests;
    private volatile boolean isRetired;

    /** The deployer's interface to the rest of the node. Called on the deployer thread. */
    public interface Host {
        /** Whether plugins can start: every role has a dispatcher and, if there are jars, the framework is active. */
        boolean isStartPossible(boolean hasJars);

        /** Whether all roles are ready, so that the node registers no further services. */
        boolean isNodeReady();

        /** The configuration in effect; null until it is read. Any thread. */
        @Nullable
        NodeConfig config();

        /** How long a replaced bundle may drain before its in-flight requests are completed early. */
        long swapTimeoutMs();

        /** Reports that every plugin present at startup has started, unless it cannot. */
        void started();

        /** Reports the installed bundles, in class lookup order. */
        void installed(List<PluginCode> bundles);
    }

    /**
     * Creates the deployer without starting its thread.
     *
     * @param handover has a context that outlives this bundle, because an update goes on after it has stopped
     * @param home that of the node
     */
    public Deployer(Handover handover, ServiceComponentRuntime runtime, Path home, PluginsState state, Host host) {
        Path copies = home.resolve("run/tmp/plugins");
        snapshot = state.work().snapshot();
        this.host = host;
        BundleContext context = handover.lasting();
        parts = DeployerParts.of(
                Time.SYSTEM, handover, runtime, home, copies, host::swapTimeoutMs, host::config, state);
        Stream.of("gregor.dist", "gregor.installed")
                .map(context::getProperty)
                .filter(Objects::nonNull)
                .map(Path::of)
                .forEach(parts.intake()::trust);
        deployment = new Deployment(context, home.resolve("deploy"), parts, host::isNodeReady);
        scanner = new DeployScanner(home.resolve("deploy"), state.work().handled(), parts.time(), deployment);
        trials = new Trials(deployment);
        thread = new DeployerThread(state.turn(), new Shift());
        rollouts = new PluginRollouts(deployment, trials, thread, copies, home.resolve("rolled-out"));
        digests = new PluginDigests(deployment, thread, home.resolve("rolled-out"));
        shown = new PluginListing(
                context,
                parts.servingStates(),
                parts.classSwitch(),
                parts.starts().configurations());
    }

    /**
     * Starts the deployer thread, which waits for that of a previous version to end. What that one has done so far is
     * taken over here already, so that a version that cannot do so fails while the update can still go back.
     */
    public void start() {
        deployment.restore(Objects.requireNonNull(snapshot.get()));
        shown.replace(deployment.shown());
        parts.installer().renewHooks();
        thread.submit(() -> {
            if (parts.state().work().handled().isEmpty() && !deployment.isStarted()) {
                scanner.scanAtStart();
            }
        });
        thread.start();
    }

    /** Stops processing tasks at shutdown. The framework then stops the plugins by start level. */
    public void halt() {
        thread.halt();
        parts.calls().interrupt();
        parts.classSwitch().interrupt();
    }

    /** Ends the thread. */
    public void stop() {
        thread.stop();
    }

    /**
     * Lets the thread finish its task and leave the plugins to a successor.
     *
     * @param waits false if that task is the update that stops this bundle
     */
    public void retire(boolean waits) {
        isRetired = true;
        thread.halt();
        if (waits) {
            thread.awaitEnd(RETIRE_LIMIT_MS);
        }
    }

    /** Makes the deployer thread check again the conditions that it waits for. */
    public void wakeup() {
        thread.submit(() -> {});
    }

    /** Has the states of the plugins checked again, because a service of one has come or gone. */
    public void serviceChanged() {
        if (!hasServiceChanged.getAndSet(true)) {
            wakeup();
        }
    }

    /** Returns a future that completes when all jars reported so far are installed. */
    public CompletableFuture<Void> whenInstalled() {
        CompletableFuture<Void> done = new CompletableFuture<>();
        thread.submit(
                () -> {
                    deployment.prepareFound();
                    host.installed(installed());
                    done.complete(null);
                },
                () -> done.complete(null));
        return done;
    }

    /** The serving states of the bundles, in all roles. */
    public RoleServingStates servingStates() {
        return parts.servingStates();
    }

    /** Replaces the instances of configured classes. */
    public ClassSwitch classSwitch() {
        return parts.classSwitch();
    }

    /** Writes plugin events to the log and the journal. */
    public DeployReport report() {
        return parts.report();
    }

    /** Copies and checks jars. Callers can add checks to it. */
    public JarIntake intake() {
        return parts.intake();
    }

    /** Hides the values of {@code .cfg} files in a text. */
    public CfgSecrets secrets() {
        return parts.starts().configurations().secrets();
    }

    /** Names the protecting plugins that do not run. */
    public StatusSource protections() {
        return deployment.protections();
    }

    /** Lets rollouts try and keep plugins. */
    public PluginRollouts rollouts() {
        return rollouts;
    }

    /** Creates the service that updates the distribution on the deployer thread. */
    public Updates updates(Handover handover) throws RefusedChangeException, IOException {
        return new Updater(handover, deployment, trials, thread, host::isNodeReady);
    }

    private long poll() {
        if (!deployment.isStarted() && host.isStartPossible(!deployment.isEmpty())) {

            deployment.start();
            host.started();
        }
        // Trials come first: the end of one starts a drain, which the deployment must see to ask for the next poll.
        long nextMs = Math.min(trials.poll(), deployment.poll());
        nextMs = Math.min(nextMs, deployment.reconfigurer().poll(trials.shown()));
        List<PluginBundle> all = new ArrayList<>(trials.shown());
        all.addAll(deployment.shown());
        all.addAll(deployment.libraries().shown());
        all.addAll(deployment.reconfigurer().shown());
        shown.replace(all);
        host.installed(installed());
        report().lag().end();
        snapshot.set(deployment.snapshot());
        return hasServiceChanged.getAndSet(false) ? Math.min(nextMs, SETTLE_MS) : nextMs;
    }

    private List<PluginCode> installed() {
        List<PluginCode> all = new ArrayList<>(deployment.installed());
        trials.shown().stream().map(PluginBundle::code).filter(Objects::nonNull).forEach(all::add);
        return all;
    }

    @Override
    public List<Plugin> list() {
        report().lag().awaitEnd();
        return shown.list();
    }

    @Override
    public CompletableFuture<Map<String, String>> digests() {
        return digests.ofServing();
    }

    @Override
    public CompletableFuture<Optional<Path>> replaced(String name, String digest) {
        return digests.replaced(name, digest);
    }

    @Override
    public CompletableFuture<Boolean> hasRolledOut(Path cfg, String digest) {
        return digests.hasRolledOut(cfg, digest);
    }

    @Override
    public CompletableFuture<Outcome> trial(Path jar, Terms terms, Requester requester) {
        return command(outcome -> trials.begin(jar, terms, requester, outcome));
    }

    @Override
    public CompletableFuture<Outcome> keep(String name, Requester requester) {
        return command(outcome -> trials.keep(name, requester, outcome));
    }

    @Override
    public CompletableFuture<Outcome> remove(String name, Requester requester, boolean isForced) {
        return command(outcome -> {
            if (!trials.remove(name, requester, outcome)) {
                deployment.remove(name, requester, isForced, outcome);
            }
        });
    }

    @Override
    public CompletableFuture<Outcome> mayRemove(String name, Collection<String> together) {
        return command(
                outcome -> outcome.complete(new RemovalCheck(parts.calls()).ask(deployment.shown(), name, together)));
    }

    @Override
    public CompletableFuture<List<String>> removalLosses(String name, boolean isOfAllVersions) {
        CompletableFuture<List<String>> losses = new CompletableFuture<>();
        thread.submit(
                () -> losses.completeAsync(() -> lossesOf(name, isOfAllVersions), Runnable::run),
                () -> losses.completeExceptionally(new IllegalArgumentException(DeployerQueue.STOPPED)));
        return losses;
    }

    /** The removal of a plugin on trial only ends the trial. */
    private List<String> lossesOf(String name, boolean isOfAllVersions) {
        if (isOfAllVersions) {
            return deployment.removalLosses().ofAllVersions(name);
        }
        boolean isOnTrial =
                trials.shown().stream().anyMatch(one -> one.name().equals(name) && one.state() == State.TRIAL);
        return isOnTrial ? List.of() : deployment.removalLosses().ofFile(name);
    }

    private CompletableFuture<Outcome> command(Consumer<CompletableFuture<Outcome>> task) {
        CompletableFuture<Outcome> outcome = new CompletableFuture<>();
        thread.submit(() -> task.accept(outcome), () -> outcome.complete(new Outcome(false, DeployerQueue.STOPPED)));
        return outcome;
    }

    private final class Shift implements DeployerThread.Shift {
        /** The previous deployer may have changed serving states while no dispatcher was bound. */
        @Override
        public void begin() {
            deployment.restore(Objects.requireNonNull(snapshot.get()));
            parts.servingStates().publish();
        }

        @Override
        public boolean scan() {
            return scanner.scan();
        }

        @Override
        public long poll() {
            return Deployer.this.poll();
        }

        @Override
        public void end() {
            if (isRetired) {
                trials.endAll("the bundle io.gregor.plugins was stopped");
                deployment.endCommands();
                snapshot.set(deployment.snapshot());
            }
        }
    }
}
