package io.gregor.prometheus.internal;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;

/**
 * The name and the labels of a series. Immutable. Both take any text: characters that a name may not have become
 * underscores, and label values are escaped.
 */
record Name(String family, Map<String, String> labels) {
    Name {
        family = legal(family);
    }

    Name suffixed(String suffix) {
        return new Name(family + suffix, labels);
    }

    Name with(String label, String value) {
        Map<String, String> more = new HashMap<>(labels);
        more.put(label, value);
        return new Name(family, more);
    }

    /** A sample's line up to its value. */
    byte[] lineStart() {
        Map<String, String> sorted = new TreeMap<>();
        labels.forEach((label, value) -> sorted.put(legal(label), value));
        StringJoiner all = new StringJoiner(",", "{", "}").setEmptyValue("");
        sorted.forEach((label, value) -> all.add(label + "=\"" + escaped(value) + '"'));
        return (family + all + ' ').getBytes(StandardCharsets.UTF_8);
    }

    private static String escaped(String value) {
        return value.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
    }

    /** Never has two underscores in a row, with which the names of Prometheus's own labels begin. */
    private static String legal(String name) {
        StringBuilder legal = new StringBuilder(name.length());
        if (name.isEmpty() || isDigit(name.charAt(0))) {
            legal.append('_');
        }
        for (int i = 0; i < name.length(); i++) {
            char next = name.charAt(i);
            if (isDigit(next) || (next >= 'a' && next <= 'z') || (next >= 'A' && next <= 'Z')) {
                legal.append(next);
            } else if (legal.isEmpty() || legal.charAt(legal.length() - 1) != '_') {
                legal.append('_');
            }
        }
        return legal.toString();
    }

    private static boolean isDigit(char character) {
        return character >= '0' && character <= '9';
    }
}
