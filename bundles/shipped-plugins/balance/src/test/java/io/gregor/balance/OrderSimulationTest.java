package io.gregor.balance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Runs {@link RandomOrder}. The properties {@code gregor.simulation.runs} and {@code .seed} choose other runs. */
class OrderSimulationTest {
    @Test
    void eachOrderEndsOrNamesItsObstacleAndLeavesNoHarm() {
        long first = Long.getLong("gregor.simulation.seed", 1);
        Map<String, Integer> outcomes = new TreeMap<>();
        for (long seed = first; seed < first + Long.getLong("gregor.simulation.runs", 150); seed++) {
            try {
                outcomes.merge(new RandomOrder(seed).run(), 1, Integer::sum);
            } catch (AssertionError | RuntimeException fault) {
                throw new AssertionError("repeat with -Dgregor.simulation.seed=" + seed + ": " + fault, fault);
            }
        }
        System.out.println("outcomes of the orders: " + outcomes);
        assertThat(outcomes).containsKeys("done", "failed", "waiting", "cancelled", "refused");
    }
}
