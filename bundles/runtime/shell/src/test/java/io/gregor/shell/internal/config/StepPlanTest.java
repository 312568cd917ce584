package io.gregor.shell.internal.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.internal.change.LiveConfig.Scope;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StepPlanTest {
    private static final String NETWORK = "num.network.threads";
    private static final String OWN = "listener.name.plaintext." + NETWORK;

    @Test
    void eachKeyTakesItsOwnSteps() {
        assertThat(steps(Scope.NODE, Map.of(), Map.of(), NETWORK + "=16", "num.io.threads=2"))
                .containsExactly(
                        "{num.io.threads=4, num.network.threads=6}",
                        "{num.io.threads=2, num.network.threads=12}",
                        "{num.network.threads=16}");
    }

    @Test
    void aListenerStartsFromTheCountOfAllListeners() {
        assertThat(steps(Scope.NODE, Map.of(NETWORK, "5"), Map.of(), OWN + "=16"))
                .containsExactly("{" + OWN + "=10}", "{" + OWN + "=16}");
    }

    @Test
    void aDeletionStepsToTheValueBelowAndThenDeletes() {
        assertThat(steps(Scope.NODE, Map.of(NETWORK, "16"), Map.of(NETWORK, "4"), NETWORK))
                .containsExactly("{num.network.threads=8}", "{num.network.threads=null}");
    }

    @Test
    void aClusterDefaultStartsFromItselfAndNotFromThisNodesValue() {
        assertThat(steps(Scope.CLUSTER, Map.of(NETWORK, "12"), Map.of(), NETWORK + "=12"))
                .containsExactly("{num.network.threads=6}", "{num.network.threads=12}");
    }

    @ParameterizedTest
    @CsvSource({
        "max.connections=5, is for thread counts",
        "num.io.threads=0, needs a number >= 1",
        "num.io.threads=many, needs a number >= 1",
        "num.io.threads=1025, limit=1024"
    })
    void refusesBeforeTheFirstStep(String assignment, String reason) {
        assertThatThrownBy(() -> steps(Scope.NODE, Map.of(), Map.of(), assignment))
                .hasMessageContaining(reason);
    }

    private static List<String> steps(
            Scope scope, Map<String, String> ofNode, Map<String, String> ofCluster, String... assignments) {
        return StepPlan.of(Settings.proposal(scope, false, assignments), Settings.stored(ofNode, ofCluster))
                .steps()
                .stream()
                .map(step -> step.values().toString())
                .toList();
    }
}
