package io.gregor.shell.internal.rollout;

import io.gregor.internal.plugin.Plugins.Terms;
import io.gregor.internal.rollout.RolloutTerms;
import io.gregor.rules.Durations;
import io.gregor.shell.internal.command.Caller;
import io.gregor.shell.internal.command.ParsedArguments;
import java.time.Duration;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;

/** Parses the options of {@code plugin:try} and of rollouts. Immutable. */
public final class TrialTerms {
    /** The share of connections that the plugin serves. */
    private static final String SHARE = "--share";

    /** The duration of the trial. */
    private static final String FOR = "--for";

    /** The limit on additional errors. */
    private static final String MAX_ERRORS = "--max-errors";

    /** The limit on latency. */
    private static final String MAX_LATENCY = "--max-latency";

    private static final String SHARE_DEFAULT = "10%";
    private static final String ALL = "100%";
    private static final String ERRORS_DEFAULT = "1%";
    private static final String LATENCY_DEFAULT = "2x";
    private static final Duration ROLLOUT_DEFAULT = Duration.ofSeconds(30);

    private TrialTerms() {}

    /**
     * Parses the options. A trial with a duration and no share covers all connections. A trial without a duration
     * continues until the operator ends it.
     *
     * @throws IllegalArgumentException if an option is malformed or out of range
     */
    public static Terms of(ParsedArguments words) {
        String share = words.value(SHARE).orElse(words.has(FOR) ? ALL : SHARE_DEFAULT);
        return new Terms(
                (int) number(SHARE, share, "%", 1, 100, true),
                words.value(FOR).map(TrialTerms::length).orElse(Duration.ZERO),
                number(MAX_ERRORS, words.value(MAX_ERRORS).orElse(ERRORS_DEFAULT), "%", 0, 100, false),
                number(MAX_LATENCY, words.value(MAX_LATENCY).orElse(LATENCY_DEFAULT), "x", 1, 1000, false));
    }

    /** Parses the options of a rollout, whose limits are those of a trial. */
    public static RolloutTerms ofRollout(ParsedArguments words, Caller caller, boolean hasControllers) {
        Terms trial = of(words);

        return new RolloutTerms(
                caller.user(),
                (words.has(FOR) ? trial.duration() : ROLLOUT_DEFAULT).toMillis(),
                trial.errorPercent(),
                trial.latencyFactor(),
                skipped(words),
                hasControllers,
                words.has("--allow-idle"),
                words.has("--dry-run"),
                caller.action());
    }

    /** Returns the nodes of the option {@code --skip}. */
    public static Set<Integer> skipped(ParsedArguments words) {
        Set<Integer> skipped = new TreeSet<>();
        for (String node : words.values("--skip")) {
            if (!node.matches("\\d{1,9}")) {
                throw new IllegalArgumentException(
                        "--skip=" + node + " must be a node.id; repeat the option for several");
            }
            skipped.add(Integer.valueOf(node));
        }
        return skipped;
    }

    private static double number(String option, String typed, String unit, int least, int most, boolean isWhole) {
        String digits = typed.endsWith(unit) ? typed.substring(0, typed.length() - unit.length()) : typed;
        String form = isWhole ? "\\d{1,4}" : "\\d{1,4}(\\.\\d{1,4})?";
        if (digits.matches(form)) {
            double number = Double.parseDouble(digits);
            if (number >= least && number <= most) {
                return number;
            }
        }
        throw new IllegalArgumentException(String.format(
                Locale.ROOT,
                "%s=%s must be a %s from %d%s to %d%s",
                option,
                typed,
                isWhole ? "whole number" : "number",
                least,
                unit,
                most,
                unit));
    }

    private static Duration length(String typed) {
        return Durations.parse(typed)
                .filter(length -> !length.isZero())
                .orElseThrow(() -> new IllegalArgumentException(
                        FOR + "=" + typed + " must be a length of time above 0, such as 90s, 10m or 2h"));
    }
}
