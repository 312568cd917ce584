package io.gregor.shared.change;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.apache.kafka.server.config.AbstractKafkaConfig;
import org.junit.jupiter.api.Test;

class ThreadCountsTest {
    @Test
    void aRefusalNamesTheRuleAndTheSteps() {
        assertThatThrownBy(() -> ThreadCounts.check("k", 3, 16))
                .hasMessageContainingAll("double the current value 3", "half to double", "3, 6, 12, 16", "--stepwise");
        assertThatThrownBy(() -> ThreadCounts.check("k", 16, 3))
                .hasMessageContainingAll("half the current value 16", "16, 8, 4, 3");
        assertThatThrownBy(() -> ThreadCounts.check("k", 3, Integer.MAX_VALUE))
                .hasMessageEndingWith(", " + Integer.MAX_VALUE);
    }

    @Test
    void everyStepKeepsToTheRuleInBothDirections() {
        for (int now = 1; now <= 70; now++) {
            for (int wanted = 1; wanted <= 70; wanted++) {
                List<Integer> steps = ThreadCounts.steps(now, wanted);

                assertThat(steps).startsWith(now).endsWith(wanted);
                for (int i = 1; i < steps.size(); i++) {
                    ThreadCounts.check("k", steps.get(i - 1), steps.get(i));
                    ThreadCounts.check("k", steps.get(i), steps.get(i - 1));
                }
            }
        }
    }

    @Test
    void allKeysAreKafkas() {
        assertThat(AbstractKafkaConfig.CONFIG_DEF.names()).containsAll(ThreadCounts.KEYS);
    }
}
