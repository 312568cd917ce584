package io.gregor.plugins.internal;

import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.plugin.Plugins;
import io.gregor.internal.plugin.Updates;
import io.gregor.internal.rollout.RolloutKind;
import io.gregor.plugins.internal.code.PluginCode;
import io.gregor.plugins.internal.deploy.ClassSwitch;
import io.gregor.plugins.internal.deploy.DeployReport;
import io.gregor.plugins.internal.deploy.DeployerParts;
import io.gregor.plugins.internal.deploy.Deployment;
import io.gregor.plugins.internal.deploy.PluginBundle;
import io.gregor.plugins.internal.deploy.RoleServingStates;
import io.gregor.plugins.internal.jar.JarIntake;
import io.gregor.plugins.internal.jar.RefusedJarException;
import io.gregor.plugins.internal.trial.PluginRollouts;
import io.gregor.plugins.internal.trial.Trials;
import io.gregor.plugins.internal.update.Updater;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.runtime.ServiceComponentRuntime;

/**
 * The entry point for all operations on plugins. It queues them for the deployer thread and publishes the resulting
 * states. Shared: any thread.
 */
public final class Deployer implements Plugins {
    private final DeployerParts parts;
    private final Deployment deployment;
    private final Trials trials;
    private final DeployerThread thread;
    private final PluginListing shown;
    private final Host host;
    private final RolloutKind rollouts;
    private boolean isStarted;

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
     * @param directory the watched directory
     * @param copies where jars are copied to
     */
    public Deployer(BundleContext context, ServiceComponentRuntime runtime, Path directory, Path copies, Host host) {
        this.host = host;
        parts = DeployerParts.of(context, runtime, copies, host::swapTimeoutMs, host::config);
        deployment = new Deployment(context, directory, parts, host::isNodeReady);
        trials = new Trials(deployment);
        thread = new DeployerThread(this::poll);
        rollouts = new PluginRollouts(deployment, trials, thread::submit, copies);
        shown = new PluginListing(parts.servingStates(), parts.classSwitch());
    }

    /** Starts the deployer thread. */
    public void start() {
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

    /** Handles a jar or folder that was added or overwritten. */
    public void changed(Path file) {
        thread.submit(() -> deployment.changed(file));
    }

    /** Handles a jar or folder that was deleted. */
    public void gone(Path file) {
        thread.submit(() -> deployment.gone(file));
    }

    /** Makes the deployer thread check again the conditions that it waits for. */
    public void wakeup() {
        thread.submit(() -> {});
    }

    /** Returns a future that completes when all jars reported so far are installed. */
    public CompletableFuture<Void> whenInstalled() {
        CompletableFuture<Void> done = new CompletableFuture<>();
        thread.submit(() -> {
            host.installed(installed());
            done.complete(null);
        });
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

    /** Lets rollouts try and keep plugins. */
    public RolloutKind rollouts() {
        return rollouts;
    }

    /** Creates the service that updates the distribution on the deployer thread. */
    public Updates updates(BundleContext context) throws RefusedJarException, IOException {
        return new Updater(context, deployment, trials, thread::submit, host::isNodeReady);
    }

    private long poll() {
        if (!isStarted && host.isStartPossible(!deployment.isEmpty())) {
            isStarted = true;
            deployment.start();
            host.started();
        }
        // Trials come first: the end of one starts a drain, which the deployment must see to ask for the next poll.
        long nextMs = Math.min(trials.poll(), deployment.poll());
        List<PluginBundle> all = new ArrayList<>(trials.shown());
        all.addAll(deployment.shown());
        shown.replace(all);
        host.installed(installed());
        return nextMs;
    }

    private List<PluginCode> installed() {
        List<PluginCode> all = new ArrayList<>(deployment.installed());
        trials.shown().stream().map(PluginBundle::code).filter(Objects::nonNull).forEach(all::add);
        return all;
    }

    @Override
    public List<Plugin> list() {
        return shown.list();
    }

    @Override
    public CompletableFuture<Outcome> trial(Path jar, Terms terms, String who) {
        CompletableFuture<Outcome> outcome = new CompletableFuture<>();
        thread.submit(() -> trials.begin(jar, terms, who, outcome));
        return outcome;
    }

    @Override
    public CompletableFuture<Outcome> keep(String name, String who) {
        CompletableFuture<Outcome> outcome = new CompletableFuture<>();
        thread.submit(() -> trials.keep(name, who, outcome));
        return outcome;
    }

    @Override
    public CompletableFuture<Outcome> remove(String name, String who) {
        CompletableFuture<Outcome> outcome = new CompletableFuture<>();
        thread.submit(() -> {
            if (!trials.remove(name, who, outcome)) {
                deployment.remove(name, who, outcome);
            }
        });
        return outcome;
    }
}
