package io.gregor.plugins.internal.trial;

import io.gregor.internal.change.EntryContext;
import io.gregor.internal.plugin.Plugins.Figure;
import io.gregor.internal.plugin.Plugins.Outcome;
import io.gregor.internal.plugin.Plugins.Terms;
import io.gregor.internal.plugin.Requester;
import io.gregor.plugins.internal.deploy.DeployReport;
import io.gregor.plugins.internal.judge.TrialJudge;
import io.gregor.plugins.internal.switching.PluginBundle;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * One plugin on trial. Owned by the deployer thread; any thread reads {@link #fault()} and {@link #uses()}.
 *
 * <p>It is staged until {@link #judge()} is set, and then serves its share. {@code BundleSwitch} draws the states.
 */
final class Trial {
    private static final double MS_PER_SECOND = 1e3;

    private final String id = UUID.randomUUID().toString();
    private final PluginBundle plugin;
    private final Path copy;
    private final Terms terms;
    private final TrialRules rules;
    private final Requester requester;
    private final CompletableFuture<Outcome> begun = new CompletableFuture<>();
    private @Nullable TrialJudge judge;
    private long beganMs;
    private long nextSampleMs = Long.MIN_VALUE;
    private boolean isLeftOpen;
    private volatile String fault = "";
    private volatile long uses;

    /**
     * Creates a trial whose bundle has not started yet.
     *
     * @param copy a copy of the jar, kept until the trial ends
     */
    Trial(PluginBundle plugin, Path copy, Terms terms, TrialRules rules, Requester requester) {
        this.plugin = plugin;
        this.copy = copy;
        this.terms = terms;
        this.requester = requester;
        this.rules = rules;
    }

    PluginBundle plugin() {
        return plugin;
    }

    Path copy() {
        return copy;
    }

    Terms terms() {
        return terms;
    }

    /** Who has started the trial. */
    Requester requester() {
        return requester;
    }

    /** The notes of its entries in the journal. A trial has an id of its own, because another command or the node may end it. */
    Map<String, String> notes() {
        return Map.of(EntryContext.ACTION, id, EntryContext.KIND, DeployReport.KIND);
    }

    TrialRules rules() {
        return rules;
    }

    /** Completes when the plugin serves its share or is refused. */
    CompletableFuture<Outcome> begun() {
        return begun;
    }

    /** Records that the plugin has started to serve its share. */
    void serves(TrialJudge judging, long nowMs) {
        judge = judging;
        beganMs = nowMs;
    }

    /** Null until the plugin serves. */
    @Nullable
    TrialJudge judge() {
        return judge;
    }

    /** Whether a sample is due. If so, schedules the next one a second later. */
    boolean isDue(long nowMs) {
        if (nowMs < nextSampleMs) {
            return false;
        }
        nextSampleMs = nowMs + Trials.SAMPLE_MS;
        return true;
    }

    /** Whether the plugin can be kept: it was used, and has answered all requests of the trial's duration. */
    boolean isOver(long nowMs) {
        TrialJudge judging = judge;
        return judging != null
                && !isLeftOpen
                && !terms.duration().isZero()
                && judging.uses() > 0
                && nowMs - judging.longestWaitMs() - beganMs >= terms.duration().toMillis();
    }

    /** Called if the plugin could not be kept automatically. The operator must then end the trial. */
    void leaveOpen() {
        isLeftOpen = true;
    }

    /** Why the trial has ended early; empty if it has not. */
    String fault() {
        return fault;
    }

    void fault(String why) {
        fault = why;
    }

    /** The requests and filter calls that have been judged. */
    long uses() {
        return uses;
    }

    void uses(long judged) {
        uses = judged;
    }

    /** The journal's text for the running trial. */
    String journalText() {
        return plugin.version() + " on trial (" + terms.sharePercent() + "%)";
    }

    /** The trial's share and limits. */
    List<Figure> limits() {
        BigDecimal errors = number(terms.errorPercent());
        BigDecimal latency = number(terms.latencyFactor());
        return List.of(
                new Figure("sharePercent", terms.sharePercent(), "share=" + terms.sharePercent() + "%"),
                new Figure("maxErrorsPercent", errors, "maxErrors=" + errors + "%"),
                new Figure("maxLatencyFactor", latency, "maxLatency=" + latency + "x"),
                Figure.of("begunBy", requester.who()));
    }

    /** The limits, the time and the metrics of a trial that serves, a line each. */
    List<List<Figure>> figures(long nowMs) {
        Figure since = Figure.of("sinceSeconds", Math.round((nowMs - beganMs) / MS_PER_SECOND));
        Figure end = terms.duration().isZero() || isLeftOpen
                ? Figure.of("end", rules.end())
                : Figure.of("keptAfterSeconds", number(terms.duration().toMillis() / MS_PER_SECOND));
        return List.of(
                limits(), List.of(since, end), Objects.requireNonNull(judge).figures());
    }

    private static BigDecimal number(double value) {
        return value == Math.rint(value)
                ? BigDecimal.valueOf((long) value)
                : BigDecimal.valueOf(value).stripTrailingZeros();
    }
}
