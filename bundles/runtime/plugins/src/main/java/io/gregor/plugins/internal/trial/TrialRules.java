package io.gregor.plugins.internal.trial;

import io.gregor.plugins.internal.jar.RefusedChangeException;
import io.gregor.plugins.internal.judge.TrialJudge;
import io.gregor.plugins.internal.judge.TrialSample;
import io.gregor.plugins.internal.switching.OfferedService;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * What a trial of {@code plugin:try} and one of a rollout do differently. Immutable.
 *
 * @param limits returns the limit that a sample exceeds, if any
 * @param end what ends a trial that has no duration, for {@code plugin:show}
 * @param isKeptByCommand whether {@code plugin:keep} may end it
 */
record TrialRules(
        Eligibility eligibility,
        BiFunction<TrialJudge, TrialSample, Optional<String>> limits,
        String end,
        boolean isKeptByCommand) {
    static final TrialRules OF_COMMAND = new TrialRules(
            (own, previous, others) -> TrialEligibility.check(own, others),
            TrialJudge::evaluate,
            "plugin:keep or plugin:remove",
            true);

    /** The rollout compares errors and latency itself, with those of the other nodes. */
    static final TrialRules OF_ROLLOUT =
            new TrialRules(TrialEligibility::checkRollout, TrialJudge::faults, "with its rollout", false);

    /** Checks a bundle's services against those of its live version and those of all other bundles. */
    interface Eligibility {
        void check(List<OfferedService> own, List<OfferedService> previous, List<OfferedService> others)
                throws RefusedChangeException;
    }
}
