package io.gregor.plugins.internal.judge;

import io.gregor.internal.plugin.Plugins.Figure;
import io.gregor.internal.plugin.Plugins.Terms;
import io.gregor.plugins.internal.judge.TrialSample.FilterTally;
import io.gregor.plugins.internal.judge.TrialSample.ServedKey;
import io.gregor.plugins.internal.judge.TrialSample.Tally;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/**
 * Decides whether a plugin on trial exceeds its error or latency limits, over a window of at least a minute.
 * Owned by the deployer thread.
 *
 * <p>The expected values come from the previous handlers, per API key and weighted by the trial's requests. The judge
 * uses their metrics from the same window. If these cover too few requests, it uses those from before the trial.
 * Failing that, it expects {@link #UNKNOWN_RESPONSE_NS} and no errors.
 */
public final class TrialJudge {
    /** The minimum number of requests or filter calls for a comparison. */
    static final long MIN_USES = 50;

    /** How many samples must be slow by themselves while the mean is too high. One pause can raise it for long. */
    static final int SLOW_SAMPLES = 3;

    /** Latency is ignored for this many first uses, while the plugin's code is cold. */
    static final long WARM_USES = 20;

    /** The minimum length of the window. */
    static final long WINDOW_MS = 60_000;

    /** The expected response time if there are no previous metrics. The next constant is the same for filters. */
    static final double UNKNOWN_RESPONSE_NS = 50e6;

    static final double UNKNOWN_FILTER_NS = 1e6;

    /** Added to every latency limit, because smaller differences are noise. */
    static final double TOLERANCE_NS = 1e6;

    private static final double NS_PER_MS = 1e6;
    private static final double PERCENT = 100;

    private final Terms terms;
    private final FailureRule rule;
    private final TrialSample start;
    private final Deque<TrialSample> window = new ArrayDeque<>();
    private TrialSample warm;
    private TrialSample last;
    private int slowSamples;

    /** The first sample holds the metrics of the previous handlers from before the trial. */
    public TrialJudge(Terms terms, TrialSample start) {
        this.terms = terms;
        this.rule = new FailureRule(terms.errorPercent());
        this.start = start;
        this.warm = start;
        this.last = start;
        window.add(start);
    }

    /** Adds a sample. Returns which limit the trial exceeds and by how much; empty if it exceeds none. */
    public Optional<String> evaluate(TrialSample now) {
        TrialSample latest = now.since(last);
        return faults(now).or(() -> errors(now.since(window.getFirst()))).or(() -> slow(now, latest));
    }

    /** Like {@link #evaluate}, but only with the limits on the plugin's own faults, which no load explains. */
    public Optional<String> faults(TrialSample now) {
        last = now;
        if (warm.uses() - start.uses() < WARM_USES) {
            warm = now;
        }
        window.add(now);
        while (isEnough(now)) {
            window.removeFirst();
        }
        TrialSample done = now.since(window.getFirst());
        return disabledFilters(now)
                .or(() -> filterFaults(done))
                .or(() -> overdue(done))
                .or(() -> failures(done));
    }

    /** Updates {@link #metrics} without checking the limits. */
    public void count(TrialSample now) {
        last = now;
    }

    /** Whether the window is long enough without its first sample. */
    private boolean isEnough(TrialSample now) {
        if (window.size() < 3) {
            return false;
        }
        TrialSample second = window.stream().skip(1).findFirst().orElseThrow();
        return now.atMs() - second.atMs() >= WINDOW_MS && now.uses() - second.uses() >= MIN_USES;
    }

    /** Its requests and filter calls so far. */
    public long uses() {
        return last.uses() - start.uses();
    }

    private Optional<String> disabledFilters(TrialSample now) {
        return now.disabledFilters().isEmpty()
                ? Optional.empty()
                : Optional.of("its filters were disabled: " + String.join(", ", now.disabledFilters()));
    }

    private Optional<String> filterFaults(TrialSample done) {
        FilterTally trial = done.trialFilters();
        FilterTally previous = done.previousFilters();
        double expected = previous.calls() < MIN_USES ? 0 : (double) previous.faults() / previous.calls();
        return over("filter faults", trial.faults(), trial.calls(), expected);
    }

    /** Counts overdue requests as failures. One can decide, because its client sends no further ones meanwhile. */
    private Optional<String> overdue(TrialSample done) {
        long overdue = done.lateness().overdue();
        long answered = sum(done.trial()).requests();
        return rule.isBrokenAtEnd(overdue, overdue + answered)
                ? Optional.of("its handlers do not respond in time: overdue=" + overdue + " answered=" + answered
                        + "; a handler that is slow on purpose states api_limit_ms")
                : Optional.empty();
    }

    /** The age of the oldest request that waited for the plugin at the last sample. */
    public long longestWaitMs() {
        return last.lateness().longestWaitMs();
    }

    /** Failures are always the handler's own, so those of the previous handlers are not subtracted. */
    private Optional<String> failures(TrialSample done) {
        Tally all = sum(done.trial());
        return over("failed requests", all.failures(), all.requests(), 0);
    }

    private Optional<String> errors(TrialSample done) {
        Tally all = sum(done.trial());
        return all.requests() < MIN_USES
                ? Optional.empty()
                : over("requests with errors", all.bad(), all.requests(), expectedErrors(done));
    }

    private double expectedErrors(TrialSample done) {
        return expected(done, tally -> (double) tally.bad() / tally.requests(), 0);
    }

    private Optional<String> over(String what, long bad, long all, double expected) {
        if (all <= 0 || !rule.isBroken(bad, all, expected)) {
            return Optional.empty();
        }
        return Optional.of(String.format(
                Locale.ROOT,
                "%s are %.2f%% (%d of %d), expected %.2f%%, limit %.2f%% above",
                what,
                (double) bad / all * PERCENT,
                bad,
                all,
                expected * PERCENT,
                terms.errorPercent()));
    }

    private Optional<String> slow(TrialSample now, TrialSample latest) {
        TrialSample from = warm.atMs() > window.getFirst().atMs() ? warm : window.getFirst();
        TrialSample done = now.since(from);
        Optional<String> reason = slowness(done, done);
        if (reason.isEmpty()) {
            slowSamples = 0;
        } else if (slowness(latest, done).isPresent()) {
            slowSamples++;
        }
        return slowSamples < SLOW_SAMPLES ? Optional.empty() : reason;
    }

    /** Compares the mean of a part of the window with the limit of all of it. */
    private Optional<String> slowness(TrialSample part, TrialSample done) {
        return slower(
                        "mean response time",
                        responseNs(part),
                        previousResponseNs(done),
                        sum(done.trial()).requests())
                .or(() -> slower(
                        "mean time of its filters",
                        filterNs(part.trialFilters()),
                        previousFilterNs(done),
                        done.trialFilters().calls()));
    }

    private Optional<String> slower(String what, double meanNs, double previousNs, long uses) {
        double limitNs = previousNs * terms.latencyFactor() + TOLERANCE_NS;
        if (uses < MIN_USES || meanNs <= limitNs) {
            return Optional.empty();
        }
        return Optional.of(String.format(
                Locale.ROOT,
                "%s is %.2f ms (%d of them), expected %.2f ms, limit %.2f ms",
                what,
                meanNs / NS_PER_MS,
                uses,
                previousNs / NS_PER_MS,
                limitNs / NS_PER_MS));
    }

    private static double responseNs(TrialSample done) {
        Tally all = sum(done.trial());
        return (double) all.timeNs() / Math.max(1, all.requests());
    }

    private double previousResponseNs(TrialSample done) {
        return expected(done, tally -> (double) tally.timeNs() / tally.requests(), UNKNOWN_RESPONSE_NS);
    }

    private double expected(TrialSample done, ToDoubleFunction<Tally> share, double unknown) {
        double all = 0;
        for (Map.Entry<ServedKey, Tally> entry : done.trial().entrySet()) {
            all += entry.getValue().requests() * previousValue(done, entry.getKey(), share, unknown);
        }
        return all / Math.max(1, sum(done.trial()).requests());
    }

    private double previousValue(TrialSample done, ServedKey key, ToDoubleFunction<Tally> metric, double unknown) {
        Tally meanwhile = done.previous().getOrDefault(key, Tally.NONE);
        if (meanwhile.requests() >= MIN_USES) {
            return metric.applyAsDouble(meanwhile);
        }
        Tally before = start.previous().getOrDefault(key, Tally.NONE);
        return before.requests() >= MIN_USES ? metric.applyAsDouble(before) : unknown;
    }

    private double previousFilterNs(TrialSample done) {
        if (done.previousFilters().calls() >= MIN_USES) {
            return filterNs(done.previousFilters());
        }
        return start.previousFilters().calls() >= MIN_USES ? filterNs(start.previousFilters()) : UNKNOWN_FILTER_NS;
    }

    private static double filterNs(FilterTally tally) {
        return (double) tally.ns() / Math.max(1, tally.calls());
    }

    private static Tally sum(Map<ServedKey, Tally> tallies) {
        return tallies.values().stream().reduce(Tally.NONE, Tally::plus);
    }

    /** {@link #figures} on one line. */
    public String metrics() {
        return Figure.line(figures());
    }

    /** The trial's metrics since its start, and the expected values. */
    public List<Figure> figures() {
        TrialSample done = last.since(start);
        Tally all = sum(done.trial());
        long previousRequests = done.trial().keySet().stream()
                .mapToLong(key -> done.previous().getOrDefault(key, Tally.NONE).requests())
                .sum();
        FilterTally filters = done.trialFilters();
        List<Figure> figures = new ArrayList<>();
        if (all.requests() > 0 || filters.calls() == 0) {
            figures.add(Figure.of("requests", all.requests()));
            figures.add(Figure.of("errors", all.errors()));
            figures.add(Figure.of("failures", all.failures()));
            figures.add(rounded("meanMs", responseNs(done) / NS_PER_MS, 2));
            figures.add(Figure.of("formerRequests", previousRequests));
            figures.add(rounded("expectedErrorPercent", expectedErrors(done) * PERCENT, 2));
            figures.add(rounded("expectedMeanMs", previousResponseNs(done) / NS_PER_MS, 2));
        }
        if (filters.calls() > 0) {
            figures.add(Figure.of("filterCalls", filters.calls()));
            figures.add(Figure.of("filterFaults", filters.faults()));
            figures.add(rounded("filterMeanMs", filterNs(filters) / NS_PER_MS, 3));
        }
        return figures;
    }

    private static Figure rounded(String name, double value, int decimals) {
        return Figure.of(name, BigDecimal.valueOf(value).setScale(decimals, RoundingMode.HALF_UP));
    }
}
