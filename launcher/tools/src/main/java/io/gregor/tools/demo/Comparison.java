package io.gregor.tools.demo;

import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * How the records that were read differ from those that were acknowledged. Immutable.
 *
 * @param reordered records that follow one with a higher number
 * @param unknown records that the demo has not written
 */
record Comparison(int lost, int duplicated, int reordered, int unknown) {
    static String value(int number) {
        return "record " + number;
    }

    /** Compares with the records from 1 to {@code acknowledged}. */
    static Comparison of(int acknowledged, List<String> read) {
        Map<String, Integer> written = IntStream.rangeClosed(1, acknowledged)
                .boxed()
                .collect(Collectors.toMap(Comparison::value, number -> number));
        BitSet seen = new BitSet();
        int duplicated = 0;
        int reordered = 0;
        int unknown = 0;
        for (String value : read) {
            Integer number = written.get(value);
            if (number == null) {
                unknown++;
            } else if (seen.get(number)) {
                duplicated++;
            } else {
                reordered += number < seen.length() ? 1 : 0;
                seen.set(number);
            }
        }
        return new Comparison(acknowledged - seen.cardinality(), duplicated, reordered, unknown);
    }

    void requireNoDifference() {
        if (lost + duplicated + reordered + unknown > 0) {
            throw new DemoException("the records differ from those written: lost=" + lost + " duplicated=" + duplicated
                    + " reordered=" + reordered + " unknown=" + unknown);
        }
    }
}
