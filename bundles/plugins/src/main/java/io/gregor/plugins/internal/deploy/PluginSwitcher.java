package io.gregor.plugins.internal.deploy;

import io.gregor.internal.change.PreparedChange;
import io.gregor.internal.plugin.Plugins.State;
import io.gregor.internal.plugin.ServingState;
import io.gregor.internal.resident.plugins.PluginsState.PluginCode;
import io.gregor.plugins.internal.jar.JarIntake;
import io.gregor.plugins.internal.jar.RefusedJarException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.apache.kafka.common.utils.Time;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;

/**
 * Brings the wanted version of a plugin into service. It starts the bundle and checks its readiness. Then it either
 * switches to the bundle atomically or uninstalls it. {@link ReplacedPluginDrainer} drains the previous version.
 * Owned by the deployer thread.
 *
 * <pre>
 *  installed ──begin──▶ STAGED ──ready──▶ LIVE ──another is LIVE──▶ REPLACED or REMOVED ──drained──▶ stopped
 *                        └────broken──▶ stopped, uninstalled
 * </pre>
 */
public final class PluginSwitcher {
    /** How long a replacement may wait for the services that its components reference. */
    public static final long READY_LIMIT_MS = 10_000;

    private final DeployerParts parts;
    private final Time time;
    private final BooleanSupplier isNodeReady;
    private final Function<PluginBundle, List<PluginCode>> codeWith;
    private boolean isStarted;

    /**
     * Starts no bundle until {@link #start} is called.
     *
     * @param isNodeReady whether all roles are ready, and have therefore registered their services
     * @param codeWith the code of all plugins, with the given version as the only one of its name
     */
    PluginSwitcher(
            DeployerParts parts, BooleanSupplier isNodeReady, Function<PluginBundle, List<PluginCode>> codeWith) {
        this.codeWith = codeWith;
        this.parts = parts;
        this.time = parts.time();
        this.isNodeReady = isNodeReady;
    }

    /** Allows bundles to be started. */
    void start() {
        isStarted = true;
    }

    /** Takes the next step towards serving the wanted version. */
    void reconcile(PluginVersions all) {
        PluginBundle wanted = all.wanted().orElse(null);
        PluginBundle candidate = all.candidate();
        if (candidate != null && candidate != wanted) {
            all.candidate(null);
            discard(candidate);
        }
        if (wanted != null && wanted.bundle() == null && !install(all, wanted)) {
            reconcile(all);
            return;
        }
        uninstallSuperseded(all, wanted);
        if (!isStarted || wanted == all.serving()) {
            return;
        }
        if (wanted == null) {
            removeServing(all);
        } else if (wanted != all.candidate()) {
            startCandidate(all, wanted);
        }
    }

    /** Checks the readiness of the candidate and of a waiting serving version. Returns whether a candidate remains. */
    boolean poll(PluginVersions all) {
        PluginBundle candidate = all.candidate();
        if (candidate != null) {
            checkCandidate(all, candidate);
        }
        PluginBundle serving = all.serving();
        if (serving != null && serving.state() == State.WAITING) {
            Readiness readiness = parts.readinessCheck().check(Objects.requireNonNull(serving.bundle()), null);
            if (readiness.kind() == Readiness.Kind.READY) {
                becomeLive(serving);
            } else {
                serving.become(State.WAITING, readiness.reason() + "; " + readiness.advice(), time.milliseconds());
            }
        } else if (serving != null && serving.state() == State.LIVE) {
            becomeLive(serving);
        }
        return all.candidate() != null;
    }

    /** A version with a filter that no request reaches serves, but waits, for instance for a listener or a handler. */
    private void becomeLive(PluginBundle serving) {
        String reason = parts.uncalledFilters().reason(serving).orElse("");
        serving.become(reason.isEmpty() ? State.LIVE : State.WAITING, reason, time.milliseconds());
    }

    /** Installs a superseded version again, from the current content of its file. */
    private boolean install(PluginVersions all, PluginBundle plugin) {
        try {
            JarIntake.CheckedJar taken = parts.intake()
                    .take(plugin.file())
                    .orElseThrow(() -> new RefusedJarException("it has become incomplete", "copy it there again"));
            parts.installer().install(plugin, taken);
            return true;
        } catch (RefusedJarException why) {
            broken(all, plugin, why);
        } catch (IOException gone) {
            broken(all, plugin, new RefusedJarException("it cannot be read: " + gone, "copy it there again"));
        }
        return false;
    }

    /** Uninstalls the superseded versions that are not draining. */
    private void uninstallSuperseded(PluginVersions all, @Nullable PluginBundle wanted) {
        for (PluginBundle one : all.inOrder()) {
            boolean isUsed = one == wanted
                    || one == all.serving()
                    || one == all.candidate()
                    || one.isStock()
                    || parts.drainer().has(one);
            if (!isUsed && one.bundle() != null) {
                parts.installer().uninstall(one);
            }
        }
    }

    private void startCandidate(PluginVersions all, PluginBundle wanted) {
        all.candidate(wanted);
        wanted.deadlineNs(0);
        if (wanted.hasServed()) {
            wanted.times(new StepTimes(time.nanoseconds()));
        }
        parts.servingStates().update(Map.of(wanted.bundleId(), ServingState.STAGED));
        parts.drainer().cancel(wanted);
        try {
            parts.installer().start(wanted);
        } catch (RefusedJarException why) {
            broken(all, wanted, why);
            reconcile(all);
            return;
        }
        wanted.times().done("start", time.nanoseconds());
        checkCandidate(all, wanted);
    }

    private void checkCandidate(PluginVersions all, PluginBundle candidate) {
        PluginBundle previous = all.serving();
        Bundle bundle = Objects.requireNonNull(candidate.bundle());
        Readiness readiness = parts.readinessCheck()
                .check(bundle, previous != null && isNodeReady.getAsBoolean() ? previous.bundle() : null);
        switch (readiness.kind()) {
            case READY -> switchTo(all, candidate, State.LIVE, "");
            case FAILED -> refuse(all, candidate, readiness);
            case WAITING -> {
                String reason = readiness.reason() + "; " + readiness.advice();
                if (previous == null && !parts.overrideCheck().isOverriding(bundle)) {
                    switchTo(all, candidate, State.WAITING, reason);
                } else if (isTooLate(candidate)) {
                    refuse(all, candidate, readiness);
                } else {
                    candidate.become(State.WAITING, reason, time.milliseconds());
                }
            }
        }
    }

    private void refuse(PluginVersions all, PluginBundle candidate, Readiness readiness) {
        broken(all, candidate, new RefusedJarException(readiness.reason(), readiness.advice()));
        reconcile(all);
    }

    /** The timeout starts when the node is ready, because services can be registered late during startup. */
    private boolean isTooLate(PluginBundle candidate) {
        long nowNs = time.nanoseconds();
        if (candidate.deadlineNs() == 0 && isNodeReady.getAsBoolean()) {
            candidate.deadlineNs(nowNs + TimeUnit.MILLISECONDS.toNanos(READY_LIMIT_MS));
        }
        return candidate.deadlineNs() != 0 && nowNs - candidate.deadlineNs() >= 0;
    }

    private void switchTo(PluginVersions all, PluginBundle next, State state, String reason) {
        PluginBundle previous = all.serving();
        try {
            var unused = prepareClasses(all, next).commit();
        } catch (RefusedJarException why) {
            broken(all, next, why);
            reconcile(all);
            return;
        }
        next.times().done("ready", time.nanoseconds());
        if (previous == null) {
            parts.servingStates().update(Map.of(next.bundleId(), ServingState.LIVE));
        } else {
            ServingState previousState = previous.isFileGone() ? ServingState.REMOVED : ServingState.REPLACED;
            parts.servingStates()
                    .update(Map.of(next.bundleId(), ServingState.LIVE, previous.bundleId(), previousState));
        }
        next.times().done("switch", time.nanoseconds());
        all.candidate(null);
        all.serve(next);
        if (state == State.LIVE) {
            becomeLive(next);
        } else {
            next.become(state, reason, time.milliseconds());
        }
        drain(previous);
        parts.report().serves(next, previous, next.sinceDropMs(time.milliseconds()));
        next.served();
    }

    /** Instantiates the classes that the configuration takes from a version that is about to serve. */
    PreparedChange prepareClasses(PluginVersions all, PluginBundle next) throws RefusedJarException {
        return parts.classSwitch().prepare(next, all.serving(), codeWith.apply(next));
    }

    private void drain(@Nullable PluginBundle previous) {
        if (previous != null) {
            State nextState = previous.isFileGone() || previous.isOverwritten() ? State.LEAVING : State.BEHIND;
            previous.become(nextState, "", time.milliseconds());
            parts.drainer().add(previous);
        }
    }

    /** Switches all connections atomically to a version that was on trial. It becomes the latest of its name. */
    void keep(PluginVersions all, PluginBundle tried) {
        PluginBundle candidate = all.candidate();
        PluginBundle previous = all.serving();
        all.add(tried);
        all.candidate(null);
        all.serve(tried);
        if (previous == null) {
            parts.servingStates().update(Map.of(tried.bundleId(), ServingState.LIVE));
        } else {
            parts.servingStates()
                    .update(Map.of(tried.bundleId(), ServingState.LIVE, previous.bundleId(), ServingState.REPLACED));
        }
        becomeLive(tried);
        drain(previous);
        if (candidate != null) {
            discard(candidate);
        }
    }

    private void removeServing(PluginVersions all) {
        PluginBundle previous = Objects.requireNonNull(all.serving());
        parts.servingStates().update(Map.of(previous.bundleId(), ServingState.REMOVED));
        all.serve(null);
        previous.become(State.LEAVING, "", time.milliseconds());
        parts.drainer().add(previous);
        parts.report().removed(previous);
    }

    /** Marks a version as broken and uninstalls it. The serving version continues. */
    void broken(PluginVersions all, PluginBundle plugin, RefusedJarException refusal) {
        RefusedJarException why = all.serving() == null ? refusal : HeldResources.explain(refusal);
        if (all.candidate() == plugin) {
            all.candidate(null);
        }
        discard(plugin);
        plugin.broken(why, time.milliseconds());
        parts.report().refused(plugin, why, all.serving());
    }

    private void discard(PluginBundle plugin) {
        long bundleId = plugin.bundleId();
        if (bundleId >= 0 && parts.servingStates().inFlight(bundleId) > 0) {
            parts.servingStates()
                    .update(Map.of(bundleId, ServingState.REMOVED)); // still draining from its earlier service
            parts.drainer().add(plugin);
        } else if (bundleId >= 0) {
            parts.drainer().stopNow(plugin);
        }
    }
}
