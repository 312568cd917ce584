package io.gregor.plugins.internal.trial;

import io.gregor.internal.plugin.Plugins.Outcome;
import io.gregor.internal.plugin.Plugins.State;
import io.gregor.internal.plugin.Plugins.Terms;
import io.gregor.internal.plugin.Requester;
import io.gregor.plugins.internal.deploy.DeployerParts;
import io.gregor.plugins.internal.deploy.Deployment;
import io.gregor.plugins.internal.jar.JarIntake;
import io.gregor.plugins.internal.jar.PluginFolder;
import io.gregor.plugins.internal.jar.RefusedChangeException;
import io.gregor.plugins.internal.judge.TrialCounters;
import io.gregor.plugins.internal.judge.TrialJudge;
import io.gregor.plugins.internal.judge.TrialSample;
import io.gregor.plugins.internal.switching.BundleSwitch;
import io.gregor.plugins.internal.switching.OfferedService;
import io.gregor.plugins.internal.switching.PluginBundle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the trials. Each plugin on trial serves a share of the connections, is judged once a second, and is finally kept
 * or removed. Owned by the deployer thread.
 */
public final class Trials {
    /** The interval between the samples of a trial. */
    static final long SAMPLE_MS = 1_000;

    private static final Logger LOGGER = LoggerFactory.getLogger(Trials.class);
    private static final long SOON_MS = 20;

    private final Deployment deployment;
    private final DeployerParts parts;
    private final BundleSwitch bundleSwitch;
    private final Time time;
    private final TrialCounters counters;
    private final TrialReport report;
    private final Map<String, Trial> byName = new TreeMap<>();

    public Trials(Deployment deployment) {
        this.deployment = deployment;
        this.parts = deployment.parts();
        this.bundleSwitch = parts.bundleSwitch();
        this.time = parts.time();
        this.counters = new TrialCounters(parts.servingStates());
        this.report = new TrialReport(parts.report());
    }

    /** Puts a jar on trial. {@link #poll} continues from there. */
    public void begin(Path jar, Terms terms, Requester requester, CompletableFuture<Outcome> outcome) {
        try {
            if (Files.isDirectory(jar)) {
                throw new RefusedChangeException(
                        "a folder has neither a handler nor a filter that could be tried", "copy it into deploy/");
            }
            JarIntake.CheckedJar taken = parts.shipped().takeForDeploy(jar);
            var _ = start(install(jar, taken, terms, TrialRules.OF_COMMAND, requester))
                    .begun()
                    .thenAccept(outcome::complete);
        } catch (RefusedChangeException why) {
            outcome.complete(report.refused(jar, why));
        } catch (IOException fault) {
            RefusedChangeException why = new RefusedChangeException(
                    "it cannot be read: " + fault, "check that it exists and that the node's user can read it");
            outcome.complete(report.refused(jar, why));
        }
    }

    /** Starts the bundle of a trial. {@link Trial#begun} tells whether it comes to serve. */
    Trial start(Trial trial) {
        try {
            deployment.libraries().provideFor(trial.plugin());
            bundleSwitch.stage(trial.plugin());
            serveIfReady(trial);
        } catch (RefusedChangeException why) {
            refuse(trial, why);
        }
        return trial;
    }

    /** Whether this trial has not ended. */
    boolean has(Trial trial) {
        return byName.containsValue(trial);
    }

    /** Installs a checked jar for a trial, which the caller starts or removes in the same step. */
    Trial install(Path jar, JarIntake.CheckedJar taken, Terms terms, TrialRules rules, Requester requester)
            throws RefusedChangeException, IOException {
        Path copy = taken.copy().resolveSibling(taken.copy().getFileName() + ".trial");
        boolean isDone = false;
        try {
            checkName(taken.manifest().symbolicName());
            PluginBundle plugin = PluginBundle.ofJar(taken.manifest(), jar, 0, time.milliseconds());
            plugin.requestedBy(requester);
            Utils.delete(copy.toFile());
            PluginFolder.copy(taken.copy(), copy);
            parts.installer().install(plugin, parts.shipped().inPlaceOf(jar, taken));
            isDone = true;
            Trial trial = new Trial(plugin, copy, terms, rules, requester);
            byName.put(plugin.name(), trial);
            plugin.become(State.WAITING, "its readiness is checked before it serves its share", time.milliseconds());
            return trial;
        } finally {
            taken.delete();
            if (!isDone) {
                Utils.delete(copy.toFile());
            }
        }
    }

    void checkName(String name) throws RefusedChangeException {
        if (!deployment.isStarted()) {
            throw new RefusedChangeException("the node is still starting", "try it again when it is ready");
        }
        if (byName.containsKey(name)) {
            throw new RefusedChangeException(
                    name + " is on trial already, with version "
                            + byName.get(name).plugin().version(),
                    "end that with plugin:keep " + name + " or plugin:remove " + name);
        }
        deployment.checkReplaceable(name);
    }

    /** Advances all trials. Returns the milliseconds until the next poll is due. */
    public long poll() {
        long nextMs = Long.MAX_VALUE;
        for (Trial trial : List.copyOf(byName.values())) {
            if (trial.judge() == null) {
                serveIfReady(trial);
                nextMs = SOON_MS;
            } else if (trial.isDue(time.hiResClockMs())) {
                judge(trial);
            }
        }
        return byName.isEmpty() ? Long.MAX_VALUE : Math.min(nextMs, SAMPLE_MS);
    }

    private void serveIfReady(Trial trial) {
        PluginBundle previous = previous(trial);
        try {
            if (bundleSwitch
                    .check(trial.plugin(), bundleSwitch.excusedBy(previous), true)
                    .isReady()) {
                Bundle bundle = Objects.requireNonNull(trial.plugin().bundle());
                Bundle live = previous == null ? null : previous.bundle();
                List<OfferedService> ofLive = live == null ? List.of() : OfferedService.of(live);
                trial.rules().eligibility().check(OfferedService.of(bundle), ofLive, others(bundle));
                parts.uncalledFilters().checkValid(trial.plugin(), previous);
                serve(trial);
            }
        } catch (RefusedChangeException why) {
            refuse(trial, why);
        }
    }

    private void serve(Trial trial) {
        PluginBundle plugin = trial.plugin();
        long nowMs = time.hiResClockMs();
        trial.serves(new TrialJudge(trial.terms(), sample(trial, nowMs)), nowMs);
        bundleSwitch.serveShare(plugin, trial.terms().sharePercent());
        plugin.become(State.TRIAL, "", time.milliseconds());
        plugin.trial(trial.figures(nowMs));
        trial.begun().complete(report.begun(trial, previous(trial)));
    }

    /** Whether a started bundle has handlers or filters that could be tried, and would still serve afterwards. */
    public static boolean isEligible(Bundle bundle) {
        try {
            TrialEligibility.check(OfferedService.of(bundle), others(bundle));
            return true;
        } catch (RefusedChangeException why) {
            return false;
        }
    }

    /** The services of all bundles of other names. */
    private static List<OfferedService> others(Bundle own) {
        return Arrays.stream(own.getBundleContext().getBundles())
                .filter(other -> !Objects.equals(other.getSymbolicName(), own.getSymbolicName()))
                .flatMap(other -> OfferedService.of(other).stream())
                .toList();
    }

    private void judge(Trial trial) {
        TrialJudge judge = Objects.requireNonNull(trial.judge());
        long nowMs = time.hiResClockMs();
        TrialSample sample = sample(trial, nowMs);
        String fault = trial.rules().limits().apply(judge, sample).orElse("");
        if (trial.plugin().bundle() == null
                || Objects.requireNonNull(trial.plugin().bundle()).getState() != Bundle.ACTIVE) {
            fault = "its bundle has stopped by itself";
        }
        trial.plugin().trial(trial.figures(nowMs));
        trial.fault(fault);
        trial.uses(judge.uses());
        if (!fault.isEmpty()) {
            withdraw(trial);
            report.takenOut(trial, previous(trial), fault);
        } else if (trial.isOver(nowMs)) {
            keep(trial);
        }
    }

    /** Brings the trial's metrics up to date. */
    private void count(Trial trial) {
        TrialJudge judge = trial.judge();
        if (judge != null) {
            judge.count(sample(trial, time.hiResClockMs()));
        }
    }

    private TrialSample sample(Trial trial, long nowMs) {
        long own = trial.plugin().bundleId();
        Set<Long> others = byName.values().stream()
                .map(other -> other.plugin().bundleId())
                .filter(id -> id != own)
                .collect(Collectors.toSet());
        return counters.read(nowMs, trial.plugin(), others, previous(trial));
    }

    private @Nullable PluginBundle previous(Trial trial) {
        return deployment.serving(trial.plugin().name());
    }

    /** Keeps a plugin that stayed within its limits for the whole duration. */
    private void keep(Trial trial) {
        try {
            PluginBundle previous = previous(trial);
            deployment.writer().keep(trial.plugin(), trial.copy());
            end(trial);
            report.kept(trial, previous, Requester.NODE);
        } catch (RefusedChangeException why) {
            trial.leaveOpen();
            report.notKept(trial, why.line());
        } catch (IOException fault) {
            trial.leaveOpen();
            report.notKept(trial, "its jar cannot be copied: " + fault);
        }
    }

    /** Ends a trial and keeps the plugin, at the operator's request. */
    public void keep(String name, Requester requester, CompletableFuture<Outcome> outcome) {
        Trial trial = find(name);
        if (trial == null || trial.judge() == null) {
            outcome.complete(new Outcome(
                    false,
                    "no plugin of this name is on trial: name=" + name + "; plugin:list state=trial shows those"));
            return;
        }
        if (!trial.rules().isKeptByCommand()) {
            outcome.complete(new Outcome(
                    false, "a rollout decides on this plugin: name=" + name + "; see rollout:show, or rollout:abort"));
            return;
        }
        try {
            outcome.complete(keepNow(trial, requester));
        } catch (RefusedChangeException why) {
            outcome.complete(new Outcome(false, "not kept, the trial continues: " + why.line()));
        } catch (IOException fault) {
            outcome.complete(new Outcome(false, "not kept, the trial continues: its jar cannot be copied: " + fault));
        }
    }

    Outcome keepNow(Trial trial, Requester requester) throws RefusedChangeException, IOException {
        PluginBundle previous = previous(trial);
        count(trial);
        deployment.writer().keep(trial.plugin(), trial.copy());
        end(trial);
        return report.kept(trial, previous, requester);
    }

    /** Keeps a copy of the serving version that was on trial with new values. No file changes. */
    void keepCopy(Trial trial) throws RefusedChangeException {
        deployment.writer().keepCopy(trial.plugin());
        end(trial);
        report.kept(trial, deployment.serving(trial.plugin().name()), trial.requester());
    }

    /** Ends a trial and removes the plugin. Returns false if it is not on trial. */
    public boolean remove(String name, Requester requester, CompletableFuture<Outcome> outcome) {
        Trial trial = find(name);
        if (trial == null) {
            return false;
        }
        trial.fault("the plugin was removed by " + requester.who());
        count(trial);
        withdraw(trial);
        outcome.complete(report.removed(trial, previous(trial), requester));
        return true;
    }

    /** Takes all plugins on trial out, because nobody would judge them any more. */
    public void endAll(String reason) {
        for (Trial trial : List.copyOf(byName.values())) {
            trial.fault(reason);
            count(trial);
            withdraw(trial);
            if (trial.judge() != null) {
                report.takenOut(trial, previous(trial), reason);
            }
        }
    }

    private @Nullable Trial find(String name) {
        return byName.values().stream()
                .filter(trial -> trial.plugin().name().equals(name)
                        || name.equals(String.valueOf(trial.plugin().file().getFileName())))
                .findFirst()
                .orElse(null);
    }

    /** Sends all new requests to the previous handlers. The plugin finishes its in-flight requests. */
    private void withdraw(Trial trial) {
        PluginBundle plugin = trial.plugin();
        bundleSwitch.goBack(plugin, null);
        plugin.become(State.LEAVING, "", time.milliseconds());
        end(trial);
    }

    /** Ends a trial whose plugin has never served. */
    void refuse(Trial trial, RefusedChangeException why) {
        PluginBundle plugin = trial.plugin();
        trial.fault(why.line());
        bundleSwitch.discard(plugin);
        trial.begun().complete(report.refused(plugin.file(), why));
        end(trial);
    }

    private void end(Trial trial) {
        byName.remove(trial.plugin().name(), trial);
        trial.begun().complete(new Outcome(false, "the trial was ended before it began: plugin=" + trial.plugin()));
        try {
            Utils.delete(trial.copy().toFile());
        } catch (IOException fault) {
            LOGGER.warn("temporary copy of a jar cannot be deleted: file={} reason={}", trial.copy(), fault.toString());
        }
    }

    /** The plugins that are on trial or starting one. */
    public List<PluginBundle> shown() {
        return byName.values().stream().map(Trial::plugin).toList();
    }
}
