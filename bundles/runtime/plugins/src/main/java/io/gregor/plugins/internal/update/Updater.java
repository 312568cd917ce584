package io.gregor.plugins.internal.update;

import io.gregor.internal.change.EntryContext;
import io.gregor.internal.change.Journal;
import io.gregor.internal.handover.Handover;
import io.gregor.internal.plugin.Plugins.Outcome;
import io.gregor.internal.plugin.Requester;
import io.gregor.internal.plugin.Updates;
import io.gregor.internal.resident.plugins.PluginsState.Releases;
import io.gregor.plugins.internal.deploy.DeployerQueue;
import io.gregor.plugins.internal.deploy.Deployment;
import io.gregor.plugins.internal.jar.RefusedChangeException;
import io.gregor.plugins.internal.switching.PluginBundle;
import io.gregor.plugins.internal.trial.Trials;
import io.gregor.shared.text.Printable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.zip.ZipException;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs updates and reports them. An update has the deployer thread to itself, so no plugin changes meanwhile. Shared:
 * any thread calls the public methods; the deployer thread does the rest.
 */
public final class Updater implements Updates {
    private static final Logger LOGGER = LoggerFactory.getLogger(Updater.class);
    private static final String SUBJECT = "release";
    private static final long READY_POLL_MS = 250;

    private final Bundle framework;
    private final Deployment deployment;
    private final Trials trials;
    private final DeployerQueue deployer;
    private final BooleanSupplier isNodeReady;
    private final UpdateStore store;
    private final BundleUpdate bundles;
    private final AtomicReference<String> progress;

    private interface Target {
        Distribution find() throws RefusedChangeException, IOException;
    }

    /**
     * Reads which updates the node has started with.
     *
     * @throws RefusedChangeException if the node does not run from a complete distribution
     */
    public Updater(
            Handover handover,
            Deployment deployment,
            Trials trials,
            DeployerQueue deployer,
            BooleanSupplier isNodeReady)
            throws RefusedChangeException, IOException {
        BundleContext context = handover.lasting();
        this.framework = context.getBundle(Constants.SYSTEM_BUNDLE_ID);
        this.deployment = deployment;
        this.trials = trials;
        this.deployer = deployer;
        this.isNodeReady = isNodeReady;
        Releases releases = deployment.parts().state().releases();
        progress = releases.progress();
        String distribution = String.valueOf(context.getProperty("gregor.dist"));
        String installed = context.getProperty("gregor.installed");
        store = new UpdateStore(
                Path.of(String.valueOf(context.getProperty("gregor.home")), "updates"),
                Path.of(distribution),
                Path.of(installed == null ? distribution : installed),
                releases.known());
        bundles = new BundleUpdate(handover, deployment, progress::set);
        deployer.submit(this::settle, () -> {});
    }

    /** Keeps the release that this start tries, once the node is ready. */
    private void settle() {
        if (store.isTrying() && !(isNodeReady.getAsBoolean() && store.confirm())) {
            CompletableFuture.delayedExecutor(READY_POLL_MS, TimeUnit.MILLISECONDS, Runnable::run)
                    .execute(() -> deployer.submit(this::settle, () -> {}));
        } else {
            store.tidy();
        }
    }

    @Override
    public Status status() {
        return store.status();
    }

    @Override
    public String progress() {
        return Objects.requireNonNull(progress.get());
    }

    @Override
    public Run apply(Path distribution, Order order) {
        return queue("distribution=" + distribution + ": ", order, () -> {
            progress.set("copying " + distribution);
            Distribution next = store.fetch(distribution);
            if (!next.isNewerThan(store.running())) {
                throw new RefusedChangeException(
                        "its version=" + next.version() + " is not newer",
                        "update:undo goes back, and so does a restart with an older release after that");
            }
            return next;
        });
    }

    @Override
    public Run undo(Order order) {
        return queue(
                "",
                order,
                () -> store.previous()
                        .orElseThrow(() -> new RefusedChangeException(
                                "there is no update to undo",
                                "to go further back, install an older release and restart")));
    }

    @Override
    public CompletableFuture<Void> unstage() {
        CompletableFuture<Void> done = new CompletableFuture<>();
        deployer.submit(
                () -> {
                    try {
                        store.unstage();
                        done.complete(null);
                    } catch (IOException | RuntimeException fault) {
                        done.completeExceptionally(fault);
                    }
                },
                () -> done.completeExceptionally(new IllegalStateException(DeployerQueue.STOPPED)));
        return done;
    }

    private Run queue(String subject, Order order, Target target) {
        Run run = new Run(new CompletableFuture<>(), new CompletableFuture<>(), new CompletableFuture<>());
        deployer.submit(
                () -> {
                    Outcome outcome =
                            new Outcome(false, "the update has failed unexpectedly; logs/server.log has the cause");
                    try {
                        outcome = attempt(subject, order, target, run);
                    } finally {
                        store.tidy();
                        progress.set("");
                        end(run, outcome);
                    }
                },
                () -> end(
                        run,
                        new Outcome(
                                false,
                                "the node stays with " + status().running().version() + ": " + DeployerQueue.STOPPED)));
        return run;
    }

    private static void end(Run run, Outcome outcome) {
        run.version().complete("");
        run.changes().complete(List.of());
        run.outcome().complete(outcome);
    }

    private Outcome attempt(String subject, Order order, Target target, Run run) {
        try {
            return update(order, target.find(), run);
        } catch (RefusedChangeException why) {
            return refused(order, subject + why.reason(), why.advice());
        } catch (IOException fault) {
            return refused(order, subject + fault, "check the permissions, and the free space in the home");
        }
    }

    private Outcome update(Order order, Distribution next, Run run) throws RefusedChangeException, IOException {
        next.requireSupported();
        next.requireComplete();
        Distribution running = store.running();
        long beganMs = deployment.parts().time().hiResClockMs();
        progress.set("comparing " + running.version() + " with " + next.version());
        UpdatePlan plan = UpdatePlan.between(running, next).with(PluginPlan.between(running, next, deployment));
        String plugins = plan.plugins().remark();
        run.version().complete(next.version().toString());
        run.changes().complete(plan.shown());
        requirePossible(plan, order);

        if (next.isNewerThan(running)) {
            checkSignatures(plan);
        }
        if (order.isDryRun()) {
            return new Outcome(
                    true, "dry run: " + next.version() + " can be taken over, nothing was changed" + plugins);
        }
        if (order.isByRestart()) {
            store.stage(next);
            note(order, running, next, Journal.State.OTHER, "stored for the restart");
            return new Outcome(true, "the next start tries " + next.version() + plugins);
        }
        bundles.run(plan, order, () -> store.commit(next));
        String counts = "bundles=" + plan.changes().size() + " tookMs="
                + (deployment.parts().time().hiResClockMs() - beganMs) + plugins;
        LOGGER.info("release taken over: version={} instead={} {}", next.version(), running.version(), counts);
        note(order, running, next, Journal.State.APPLIED, "applied: " + counts);
        return new Outcome(
                true, "the node runs " + next.version() + " instead of " + running.version() + ": " + counts);
    }

    private void requirePossible(UpdatePlan plan, Order order) throws RefusedChangeException {
        List<String> fixed = plan.parts(Way.RESTART);
        if (!fixed.isEmpty() && !order.isByRestart()) {
            throw new RefusedChangeException(
                    "a restart is needed for part=" + Printable.firstOf(fixed, 1, ","),
                    "add --cluster --restart, and the nodes restart one after the other");
        }
        if (framework.getState() != Bundle.ACTIVE
                || !deployment.isStarted()
                || !isNodeReady.getAsBoolean()
                || store.isTrying()) {
            throw new RefusedChangeException("the node is starting or stopping", "wait with gregor status --wait");
        }
        if (!trials.shown().isEmpty()) {
            throw new RefusedChangeException(
                    "plugin=" + trials.shown().get(0).name() + " is on trial",
                    "end that with plugin:keep or plugin:remove, or wait for its rollout");
        }
    }

    /** The other parts have the code that already runs. */
    private void checkSignatures(UpdatePlan plan) throws RefusedChangeException, IOException {
        for (Map.Entry<PluginBundle, Path> plugin : plan.plugins().renewed().entrySet()) {
            try {
                deployment.parts().intake().takeComplete(plugin.getValue()).delete();
            } catch (RefusedChangeException why) {
                throw BundleUpdate.naming(plugin.getKey().name(), why);
            }
        }
        for (Change change : plan.changes()) {
            try {
                if (plan.files().containsKey(change.part())) {
                    deployment.parts().intake().check(plan.file(change));
                }
            } catch (ZipException script) {
                throw new RefusedChangeException(
                        "this node requires signatures, and part=" + change.part() + " cannot have one",
                        "install the release, and run cluster:restart");
            } catch (RefusedChangeException why) {
                throw BundleUpdate.naming(change.part(), why);
            }
        }
    }

    private Outcome refused(Order order, String reason, String advice) {
        Distribution running = store.running();
        if (!order.isDryRun()) {
            LOGGER.warn("update refused: {}; {}", reason, advice);
            note(order, running, running, Journal.State.REFUSED, "refused: " + reason);
        }
        return new Outcome(false, "the node stays with " + running.version() + ": " + reason + "; " + advice);
    }

    private void note(Order order, Distribution before, Distribution after, Journal.State state, String result) {
        deployment
                .parts()
                .report()
                .note(
                        Requester.inShell(order.who()),
                        Map.of(SUBJECT, before.version().toString()),
                        Map.of(SUBJECT, after.version().toString()),
                        state,
                        result,
                        EntryContext.merged(
                                EntryContext.ofAction(order.action()), Map.of(EntryContext.KIND, "release")));
    }
}
