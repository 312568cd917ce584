package io.gregor.benchmarks.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.benchmarks.cluster.Target;
import java.util.List;
import org.junit.jupiter.api.Test;

class TableTest {
    private Table table = new Table(List.of("small", "bulk"), false);

    @Test
    void ratioIsTheMedianOfTheRunsWithItsSpread() {
        add(Target.GREGOR, Goal.atMost(0.5), 10, 20, 90);
        add(Target.KAFKA, Goal.atMost(0.5), 20, 100, 100);

        assertThat(table.markdown()).endsWith("| small | CPU | 20.0 | 100 | 0.50 | 0.20 to 0.90 | <= 0.50: met |\n");
    }

    @Test
    void figuresPairByTheirRun() {
        add(Target.GREGOR, Goal.NONE, 1, 6);
        table.add("small", Target.KAFKA, 1, new Sample.Figure("CPU", 8, Goal.NONE));

        assertThat(table.markdown()).endsWith("| 3.50 | 8.00 | 0.75 |  |  |\n");
    }

    @Test
    void throughputBelowItsGoalMissesIt() {
        add(Target.GREGOR, Goal.atLeast(1.3), 12);
        add(Target.KAFKA, Goal.atLeast(1.3), 10);

        assertThat(table.markdown()).endsWith("| 1.20 |  | >= 1.30: missed |\n");
    }

    @Test
    void goalOfAFigureIgnoresKafka() {
        add(Target.GREGOR, Goal.GROWTH, 1.3, 1.5);
        add(Target.KAFKA, Goal.GROWTH, 2, 2);

        assertThat(table.markdown()).endsWith("| 0.70 | Gregor 1.30 to 1.50 | Gregor <= 1.20: missed |\n");
    }

    @Test
    void withoutARatioThereIsNoVerdict() {
        add(Target.GREGOR, Goal.atMost(0.5), 0);
        add(Target.KAFKA, Goal.atMost(0.5), 0);

        assertThat(table.markdown()).endsWith("| 0.00 | 0.00 |  |  | <= 0.50 |\n");
    }

    @Test
    void baselineHasColumnsOfItsOwn() {
        table = new Table(List.of("small"), true);
        add(Target.GREGOR, Goal.NONE, 1, 3);
        add(Target.BASELINE, Goal.NONE, 4, 4);

        assertThat(table.markdown()).endsWith("| 2.00 |  |  |  |  | 4.00 | 0.50 | 0.25 to 0.75 |\n");
    }

    @Test
    void failureTakesOneRowAndLeavesTheOthers() {
        add(Target.GREGOR, Goal.NONE, 1);
        table.fail("bulk", Target.KAFKA, "a node\nhas | ended");

        assertThat(table.markdown())
                .contains("| small | CPU | 1.00 |", "| bulk | **kafka failed:** a node has ended |");
        assertThat(table.hasFailed("bulk", Target.GREGOR)).isFalse();
        assertThat(table.isComplete()).isFalse();
    }

    private void add(Target target, Goal goal, double... values) {
        for (int run = 0; run < values.length; run++) {
            table.add("small", target, run, new Sample.Figure("CPU", values[run], goal));
        }
    }
}
