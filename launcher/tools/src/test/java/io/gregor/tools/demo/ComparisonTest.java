package io.gregor.tools.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ComparisonTest {
    @Test
    void findsNoDifferenceInTheSameRecords() {
        assertThat(threeWrittenAndRead(1, 2, 3)).isEqualTo(new Comparison(0, 0, 0, 0));
    }

    @Test
    void failsOnEachKindOfDifference() {
        assertThatThrownBy(threeWrittenAndRead(1, 2)::requireNoDifference)
                .hasMessageEndingWith("lost=1 duplicated=0 reordered=0 unknown=0");
        assertThatThrownBy(threeWrittenAndRead(1, 2, 2, 3)::requireNoDifference)
                .hasMessageEndingWith("lost=0 duplicated=1 reordered=0 unknown=0");
        assertThatThrownBy(threeWrittenAndRead(1, 3, 2)::requireNoDifference)
                .hasMessageEndingWith("lost=0 duplicated=0 reordered=1 unknown=0");
        assertThatThrownBy(threeWrittenAndRead(1, 2, 3, 4)::requireNoDifference)
                .hasMessageEndingWith("lost=0 duplicated=0 reordered=0 unknown=1");
    }

    private static Comparison threeWrittenAndRead(int... numbers) {
        return Comparison.of(
                3, IntStream.of(numbers).mapToObj(Comparison::value).toList());
    }
}
