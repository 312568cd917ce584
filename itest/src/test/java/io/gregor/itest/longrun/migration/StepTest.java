package io.gregor.itest.longrun.migration;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class StepTest {
    @Test
    void thePageHasOneCodeBlockForEachStep() {
        assertThat(Step.blocks()).extracting(Step.Block::step).containsExactly(Step.values());
    }
}
