package io.gregor.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DurationsTest {
    @ParameterizedTest
    @CsvSource({"0ms,0", "1500ms,1500", "90s,90000", "10m,600000", "2h,7200000", "9999999999d,863999999913600000"})
    void readsAndWritesEachUnit(String text, long ms) {
        assertThat(Durations.parse(text)).contains(Duration.ofMillis(ms));
        assertThat(Durations.format(Duration.ofMillis(ms))).isEqualTo(text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "5", "s", "-1s", "1 s", "1S", "1w", "1h30m", ".5s", "1.2345s", "10000000000d"})
    void refusesOtherForms(String text) {
        assertThat(Durations.parse(text)).isEmpty();
    }

    @Test
    void theDefaultUnitAppliesOnlyToABareNumber() {
        assertThat(Durations.parse("0.5", "s")).contains(Duration.ofMillis(500));
        assertThat(Durations.parse("2m", "s")).contains(Duration.ofMinutes(2));
        assertThat(Durations.parse("", "s")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"0s", "0.4ms", "86400001ms", "soon"})
    void aMistakeNamesTheLimit(String text) {
        assertThatThrownBy(() -> Durations.upTo(Duration.ofDays(1), "for", text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("for=" + text + " must be from 1ms to 1d");
    }
}
