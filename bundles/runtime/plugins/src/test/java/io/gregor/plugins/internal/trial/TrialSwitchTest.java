package io.gregor.plugins.internal.trial;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.plugin.Plugins.Outcome;
import io.gregor.internal.plugin.Plugins.Terms;
import io.gregor.internal.plugin.Requester;
import io.gregor.internal.plugin.ServingState;
import io.gregor.plugins.internal.FakeFramework;
import io.gregor.plugins.internal.FakeFramework.Stub;
import io.gregor.plugins.internal.switching.BundleSwitch;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.osgi.framework.Bundle;

/** A jar of {@code plugin:try} or of a rollout on its way through the switch. */
class TrialSwitchTest {
    private static final Terms TERMS = new Terms(30, Duration.ZERO, 1, 2);

    private FakeFramework node;
    private Trials trials;
    private Stub stock;
    private Stub plugin;

    @BeforeEach
    void start(@TempDir Path home) throws IOException {
        node = new FakeFramework(home);
        trials = new Trials(node.deployment);
        stock = node.stock();
        plugin = node.next(FakeFramework.NAME);
    }

    @Test
    void aReadyPluginServesItsShare() throws Exception {
        Trial trial = begin(TrialRules.OF_COMMAND);

        assertThat(trial.begun()).isCompletedWithValueMatching(Outcome::isDone);
        assertThat(node.published).last().isEqualTo(Map.of(plugin.id, ServingState.trial(30)));
        assertThat(node.journal).containsExactly("ON_TRIAL applied");
    }

    @Test
    void oneThatIsNeverReadyIsRefused() throws Exception {
        plugin.waitForService();
        Trial trial = begin(TrialRules.OF_COMMAND);
        assertThat(trial.begun()).isNotDone();

        node.time.sleep(BundleSwitch.READY_LIMIT_MS);
        trials.poll();

        assertRefused(trial, "component=Handler waits for");
    }

    @Test
    void oneThatFailsToStartIsRefused() throws Exception {
        plugin.failToStart();

        assertRefused(begin(TrialRules.OF_ROLLOUT), "its activator threw");
    }

    @Test
    void aCommandCannotTryAServiceThatHasNoShare() throws Exception {
        plugin.offerOnly("io.gregor.api.security.SecurityLayer");

        assertRefused(begin(TrialRules.OF_COMMAND), "it would apply to all connections at once");
    }

    @Test
    void aRolloutCanTryAServiceThatHasNoShare() throws Exception {
        plugin.offerOnly("io.gregor.api.security.SecurityLayer");

        assertThat(begin(TrialRules.OF_ROLLOUT).begun()).isCompletedWithValueMatching(Outcome::isDone);
    }

    @Test
    void oneThatFailsRequestsIsTakenOut() throws Exception {
        Trial trial = begin(TrialRules.OF_ROLLOUT);
        plugin.serve(100, 5);

        trials.poll();

        assertThat(trial.fault()).startsWith("failed requests are 5.00% (5 of 100)");
        assertThat(node.published).last().isEqualTo(Map.of(plugin.id, ServingState.REMOVED));
        node.drain();
        assertThat(plugin.state).isEqualTo(Bundle.UNINSTALLED);
    }

    @Test
    void aCommandCannotKeepThePluginOfARollout() throws Exception {
        begin(TrialRules.OF_ROLLOUT);
        CompletableFuture<Outcome> outcome = new CompletableFuture<>();

        trials.keep(FakeFramework.NAME, Requester.inShell("jane"), outcome);

        assertThat(outcome)
                .isCompletedWithValueMatching(refusal -> refusal.text().startsWith("a rollout decides"));
        assertThat(plugin.serving()).isEqualTo(ServingState.trial(30));
    }

    private Trial begin(TrialRules rules) throws Exception {
        Path jar = node.jar(plugin);
        return trials.start(trials.install(
                jar, node.parts.intake().take(jar).orElseThrow(), TERMS, rules, Requester.inShell("jane")));
    }

    private void assertRefused(Trial trial, String reason) {
        assertThat(trial.begun()).isCompletedWithValueMatching(outcome -> !outcome.isDone());
        assertThat(trial.fault()).contains(reason);
        assertThat(plugin.state).isEqualTo(Bundle.UNINSTALLED);
        assertThat(node.published).noneMatch(states -> states.containsKey(stock.id));
    }
}
