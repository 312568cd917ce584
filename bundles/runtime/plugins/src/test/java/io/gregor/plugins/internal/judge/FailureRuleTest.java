package io.gregor.plugins.internal.judge;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FailureRuleTest {
    @ParameterizedTest
    @CsvSource({
        "1, 4, 4, 0, false",
        "1, 5, 499, 0, true",
        "1, 5, 500, 0, false",
        "10, 10, 100, 0, false",
        "10, 11, 100, 0, true",
        "0, 5, 1000000, 0, true",
        "1, 54, 100, 0.5, false",
        "1, 55, 100, 0.5, true",
        "1, 510, 1000, 0.5, false",
        "1, 511, 1000, 0.5, true"
    })
    void needsFiveMoreThanExpectedAndMoreThanTheLimit(
            double limitPercent, long bad, long all, double expected, boolean isBroken) {
        assertThat(new FailureRule(limitPercent).isBroken(bad, all, expected)).isEqualTo(isBroken);
    }

    @ParameterizedTest
    @CsvSource({"0, 0, false", "1, 99, true", "1, 100, false"})
    void oneFailureCanDecideAtTheEnd(long bad, long all, boolean isBroken) {
        assertThat(new FailureRule(FailureRule.DEFAULT_PERCENT).isBrokenAtEnd(bad, all))
                .isEqualTo(isBroken);
    }
}
