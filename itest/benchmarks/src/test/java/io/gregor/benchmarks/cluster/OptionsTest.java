package io.gregor.benchmarks.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class OptionsTest {
    @Test
    void loadsRunInTheirFixedOrder() {
        assertThat(cluster("--loads", "idle,failover").loads()).containsExactly("failover", "idle");
    }

    @Test
    void lastValueOfAnOptionCounts() {
        assertThat(cluster("--pairs", "3", "--keep", "--pairs", "4").number("--pairs"))
                .isEqualTo(4);
    }

    @Test
    void mistakesAreNamedAtOnce() {
        assertThatThrownBy(() -> cluster("--pair", "3")).hasMessage("unknown option=--pair");
        assertThatThrownBy(() -> cluster("--pairs")).hasMessage("option=--pairs needs a value");
        assertThatThrownBy(() -> cluster("--pairs", "0")).hasMessage("--pairs=0 must be a number from 1 to 1000");
        assertThatThrownBy(() -> cluster("--connections", "1,x")).hasMessageStartingWith("--connections=x must");
        assertThatThrownBy(() -> cluster("--targets", "")).hasMessage("--targets= must be some of gregor,kafka");
    }

    private static Options cluster(String... arguments) {
        return new Options(ClusterBenchmark.SYNTAX, arguments);
    }
}
