package io.gregor.shell.internal;

import io.gregor.shell.internal.output.Cell;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads the terms and metrics of a trial from its lines of {@code name=value}. Immutable. */
final class TrialFigures {
    private static final Pattern PAIR = Pattern.compile("(\\w+)=(.*?)(?= \\w+=|$)");
    private static final Pattern NUMBER = Pattern.compile("(\\d+(?:\\.\\d+)?)([%x]?)");
    private static final Map<String, String> UNITS = Map.of("%", "Percent", "x", "Factor", "", "");

    private TrialFigures() {}

    /** Returns null without a trial. A unit moves into the name: {@code share=30%} is {@code sharePercent}. */
    static @Nullable Map<String, Object> of(List<String> lines) {
        Map<String, Object> figures = new LinkedHashMap<>();
        lines.stream().flatMap(line -> PAIR.matcher(line).results()).forEach(pair -> {
            Matcher number = NUMBER.matcher(pair.group(2));
            if (number.matches() && !pair.group(1).equals("begunBy")) {
                figures.put(pair.group(1) + UNITS.get(number.group(2)), new BigDecimal(number.group(1)));
            } else {
                figures.put(pair.group(1), pair.group(2).equals("NaN") ? Cell.NONE : pair.group(2));
            }
        });
        return lines.isEmpty() ? null : figures;
    }
}
