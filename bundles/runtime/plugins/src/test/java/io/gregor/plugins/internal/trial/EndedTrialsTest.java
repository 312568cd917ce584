package io.gregor.plugins.internal.trial;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.change.Journal.State;
import io.gregor.internal.change.LiveConfig.JournalEntry;
import io.gregor.internal.change.LiveConfig.Scope;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class EndedTrialsTest {
    private static final Map<String, String> PREVIOUS = Map.of("plugin a", "1.0.0");
    private static final Map<String, String> TRIAL = Map.of("plugin a", "1.0.0, 1.1.0 on trial (30%)");

    @Test
    void aTrialThatNothingHasEndedIsOver() {
        JournalEntry ofA = entry(PREVIOUS, TRIAL);
        JournalEntry ofNewPlugin = entry(Map.of(), Map.of("plugin b", "2.0.0 on trial (100%)"));

        assertThat(EndedTrials.in(List.of(ofA, ofNewPlugin))).containsExactly(ofA, ofNewPlugin);
    }

    @Test
    void theStateDecidesAndNotTheWording() {
        JournalEntry begun =
                entry(PREVIOUS, Map.of("plugin a", "1.1.0 for 30%")).with(State.ON_TRIAL, "begun");
        JournalEntry kept = entry(TRIAL, TRIAL).with(State.APPLIED, "kept");

        assertThat(EndedTrials.in(List.of(begun))).containsExactly(begun);
        assertThat(EndedTrials.in(List.of(kept, begun))).isEmpty();
    }

    @Test
    void oneThatWasTakenOutKeptOrRemovedIsNotEndedAgain() {
        JournalEntry begun = entry(PREVIOUS, TRIAL);

        assertThat(EndedTrials.in(List.of(entry(TRIAL, PREVIOUS), begun))).isEmpty();
        assertThat(EndedTrials.in(List.of(entry(TRIAL, Map.of("plugin a", "1.1.0")), begun)))
                .isEmpty();
        assertThat(EndedTrials.in(List.of(entry(TRIAL, Map.of()), begun))).isEmpty();
    }

    @Test
    void settingsAndRefusalsSayNothing() {
        JournalEntry setting = new JournalEntry(3, 0, "", "shell", Scope.NODE, TRIAL, PREVIOUS, "applied", true);
        JournalEntry refused =
                new JournalEntry(2, 0, "", "deploy", Scope.NODE, PREVIOUS, PREVIOUS, "refused: x", false);

        assertThat(EndedTrials.in(List.of(setting, refused, entry(PREVIOUS, TRIAL))))
                .containsExactly(entry(PREVIOUS, TRIAL));
    }

    /** As release 0.1 wrote it, without a state. */
    private static JournalEntry entry(Map<String, String> before, Map<String, String> after) {
        return new JournalEntry(1, 0, "jane", "shell", Scope.NODE, before, after, "applied", false);
    }
}
