package io.gregor.benchmarks.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LoadsTest {
    @Test
    void targetsTakeTurnsAtGoingFirst() {
        assertThat(Stream.of(0, 1, 2).flatMap(pair -> Steps.inTurn(List.of("A", "B"), pair).stream()))
                .containsExactly("A", "B", "B", "A", "A", "B");
    }

    @Test
    void nodesLeadInTurn() {
        assertThat(Cluster.evenly(4))
                .isEqualTo(List.of(List.of(1, 2, 3), List.of(2, 3, 1), List.of(3, 1, 2), List.of(1, 2, 3)));
    }
}
