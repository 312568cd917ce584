package io.gregor.plugins.internal.trial;

import io.gregor.internal.change.Journal.State;
import io.gregor.internal.plugin.Plugins.Figure;
import io.gregor.internal.plugin.Plugins.Outcome;
import io.gregor.internal.plugin.Requester;
import io.gregor.plugins.internal.deploy.DeployReport;
import io.gregor.plugins.internal.jar.RefusedChangeException;
import io.gregor.plugins.internal.judge.TrialJudge;
import io.gregor.plugins.internal.switching.PluginBundle;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports trial events to the shell user, the log and the journal. Owned by the deployer thread. */
final class TrialReport {
    private static final Logger LOGGER = LoggerFactory.getLogger(TrialReport.class);

    private final DeployReport report;

    TrialReport(DeployReport report) {
        this.report = report;
    }

    /** Reports that a jar cannot be put on trial, to the shell user only. */
    Outcome refused(Path jar, RefusedChangeException why) {
        return new Outcome(false, "not tried, nothing has changed: file=" + jar.getFileName() + ": " + why.line());
    }

    /** Reports that the plugin serves its share. */
    Outcome begun(Trial trial, @Nullable PluginBundle previous) {
        LOGGER.info(
                "plugin on trial: plugin={} instead={} {}",
                trial.plugin(),
                shown(previous),
                Figure.line(trial.limits()));
        report.note(
                trial.requester(),
                without(trial, previous),
                with(trial, previous),
                State.ON_TRIAL,
                "applied",
                trial.notes());
        return new Outcome(
                true,
                "on trial: plugin=" + trial.plugin() + " share=" + trial.terms().sharePercent() + "% former="
                        + shown(previous) + "; plugin:show " + trial.plugin().name() + " shows its metrics");
    }

    /** Reports that the plugin exceeded a limit and was removed. */
    void takenOut(Trial trial, @Nullable PluginBundle previous, String fault) {
        LOGGER.warn(
                "plugin on trial taken out: plugin={} now={} reason={}; {}",
                trial.plugin(),
                shown(previous),
                fault,
                metrics(trial));
        report.note(
                Requester.NODE,
                with(trial, previous),
                without(trial, previous),
                State.APPLIED,
                "applied, taken out: " + fault + "; " + metrics(trial),
                trial.notes());
    }

    /** Reports that the plugin now serves all connections. */
    Outcome kept(Trial trial, @Nullable PluginBundle previous, Requester requester) {
        LOGGER.info(
                "plugin kept after its trial: plugin={} instead={} {}",
                trial.plugin(),
                shown(previous),
                metrics(trial));
        report.note(
                requester,
                with(trial, previous),
                Map.of(subject(trial), trial.plugin().version()),
                State.APPLIED,
                "applied, kept: " + metrics(trial),
                trial.notes());
        return new Outcome(
                true, "kept: plugin=" + trial.plugin() + " instead=" + shown(previous) + " " + metrics(trial));
    }

    /** Reports that the trial succeeded but the jar cannot be copied to {@code deploy/}. */
    void notKept(Trial trial, String why) {
        LOGGER.warn(
                "plugin stays on trial, it stayed within its limits but cannot be kept: plugin={} reason={}",
                trial.plugin(),
                why);
    }

    /** Reports that the operator ended the trial. */
    Outcome removed(Trial trial, @Nullable PluginBundle previous, Requester requester) {
        LOGGER.info("trial ended: plugin={} now={} {}", trial.plugin(), shown(previous), metrics(trial));
        report.note(
                requester,
                with(trial, previous),
                without(trial, previous),
                State.APPLIED,
                "applied, trial ended: " + metrics(trial),
                trial.notes());
        return new Outcome(
                true, "trial ended: plugin=" + trial.plugin() + " now=" + shown(previous) + " " + metrics(trial));
    }

    private static String metrics(Trial trial) {
        TrialJudge judge = trial.judge();
        return judge == null ? "" : judge.metrics();
    }

    private static Map<String, String> without(Trial trial, @Nullable PluginBundle previous) {
        return previous == null ? Map.of() : Map.of(subject(trial), DeployReport.version(previous));
    }

    private static Map<String, String> with(Trial trial, @Nullable PluginBundle previous) {
        String journalText = (previous == null ? "" : DeployReport.version(previous) + ", ") + trial.journalText();
        return Map.of(subject(trial), journalText);
    }

    private static String subject(Trial trial) {
        return DeployReport.subject(trial.plugin().name());
    }

    private static String shown(@Nullable PluginBundle plugin) {
        return plugin == null ? "none" : Objects.toString(plugin);
    }
}
