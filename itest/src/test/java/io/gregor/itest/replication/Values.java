package io.gregor.itest.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;

/** Values that fill a log. Immutable. */
final class Values {
    static final int BYTES = 1_000;

    private Values() {}

    /** One value of {@link #BYTES} for each number from {@code first} to before {@code end}. */
    static List<String> range(int first, int end) {
        return IntStream.range(first, end)
                .mapToObj(Integer::toString)
                .map(number -> number + " ".repeat(BYTES - number.length()))
                .toList();
    }

    /** Asserts that these are the values of a {@link #range}, with a message of readable length. */
    static void assertRange(List<String> values, int first, int end) {
        assertThat(values.stream().map(String::strip).map(Integer::valueOf).toList())
                .isEqualTo(IntStream.range(first, end).boxed().toList());
    }
}
