package io.gregor.benchmarks.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.benchmarks.cluster.Options;
import org.junit.jupiter.api.Test;

class OptionsTest {
    @Test
    void loadsRunInTheirFixedOrder() {
        assertThat(node("--loads", "idle,failover").loads()).containsExactly("failover", "idle");
    }

    @Test
    void lastValueOfAnOptionCounts() {
        assertThat(node("--runs", "3", "--keep", "--runs", "4").number("--runs"))
                .isEqualTo(4);
    }

    @Test
    void mistakesAreNamedAtOnce() {
        assertThatThrownBy(() -> node("--run", "3")).hasMessage("unknown option=--run");
        assertThatThrownBy(() -> node("--runs")).hasMessage("option=--runs needs a value");
        assertThatThrownBy(() -> node("--runs", "0")).hasMessage("--runs=0 must be a number from 1 to 1000");
        assertThatThrownBy(() -> node("--connections", "1,x")).hasMessageStartingWith("--connections=x must");
        assertThatThrownBy(() -> node("--targets", "")).hasMessage("--targets= must be some of gregor,kafka");
    }

    private static Options node(String... arguments) {
        return new Options(NodeBenchmark.SYNTAX, arguments);
    }
}
