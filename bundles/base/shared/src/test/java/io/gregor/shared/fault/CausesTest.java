package io.gregor.shared.fault;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CausesTest {
    private final Exception inner = new IllegalStateException("inner");
    private final Exception outer = new RuntimeException("outer", inner);

    @Test
    void findsTheInnermostCause() {
        assertThat(Causes.chain(outer)).containsExactly(outer, inner);
        assertThat(Causes.root(outer)).isSameAs(inner);
        assertThat(Causes.root(inner)).isSameAs(inner);
    }

    @Test
    void endsInACircle() {
        inner.initCause(outer);

        assertThat(Causes.chain(outer).size()).isEqualTo(Causes.MAX_DEPTH);
    }
}
