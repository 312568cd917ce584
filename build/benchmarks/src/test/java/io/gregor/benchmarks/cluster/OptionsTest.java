package io.gregor.benchmarks.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class OptionsTest {
    @Test
    void loadsRunInTheirFixedOrder() {
        assertThat(new Options("--loads", "idle,failover").chosen("--loads")).containsExactly("failover", "idle");
    }

    @Test
    void lastValueOfAnOptionCounts() {
        assertThat(new Options("--pairs", "3", "--keep", "--pairs", "4").number("--pairs"))
                .isEqualTo(4);
    }

    @Test
    void mistakesAreNamedAtOnce() {
        assertThatThrownBy(() -> new Options("--pair", "3")).hasMessage("unknown option=--pair");
        assertThatThrownBy(() -> new Options("--pairs")).hasMessage("option=--pairs needs a value");
        assertThatThrownBy(() -> new Options("--pairs", "0")).hasMessage("--pairs=0 must be a number from 1 to 1000");
        assertThatThrownBy(() -> new Options("--connections", "1,x")).hasMessageStartingWith("--connections=x must");
        assertThatThrownBy(() -> new Options("--targets", "")).hasMessage("--targets= must be some of gregor,kafka");
    }
}
