package io.gregor.benchmarks.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import org.junit.jupiter.api.Test;

class ReportTest {
    private final Report report = new Report();

    @Test
    void ratioIsTheMedianOfThePairsAndNotTheRatioOfTheMedians() {
        add(Target.GREGOR, 10, 20, 90);
        add(Target.KAFKA, 20, 100, 100);

        assertThat(report.markdown()).endsWith("| small | CPU | 20.0 | 100 | 0.50 | 0.35 to 0.70 |\n");
    }

    @Test
    void singleTargetHasNoRatio() {
        add(Target.KAFKA, 1_000, 2_000);

        assertThat(report.markdown()).endsWith("| small | CPU |  | 1,500 |  |  |\n");
    }

    @Test
    void valueWithoutItsPartnerHasNoPartInTheRatio() {
        add(Target.GREGOR, 1, 9);
        add(Target.KAFKA, 4);

        assertThat(report.markdown()).endsWith("| 0.25 |  |\n");
    }

    private void add(Target target, double... values) {
        Arrays.stream(values).forEach(value -> report.add("small", "CPU", target, value));
    }
}
