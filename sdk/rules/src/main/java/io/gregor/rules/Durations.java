package io.gregor.rules;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Lengths of time as users type them: {@code 500ms}, {@code 1.5s}, {@code 10m}, {@code 2h} or {@code 7d}. The number has
 * up to ten digits and three decimals, and the result is rounded to milliseconds. Immutable.
 */
public final class Durations {
    private static final Pattern FORM = Pattern.compile("(\\d{1,10}(?:\\.\\d{1,3})?)(ms|s|m|h|d|)");

    private Durations() {}

    /** Returns the length of time, which may be zero; empty if the text is malformed or has no unit. */
    public static Optional<Duration> parse(String text) {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches() || parts.group(2).isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(Duration.ofMillis(new BigDecimal(parts.group(1))
                .multiply(BigDecimal.valueOf(unitMs(parts.group(2))))
                .setScale(0, RoundingMode.HALF_UP)
                .longValueExact()));
    }

    /**
     * Like {@link #parse(String)}, but also takes a number without a unit.
     *
     * @param defaultUnit the unit of such a number, such as {@code "s"}
     */
    public static Optional<Duration> parse(String text, String defaultUnit) {
        Matcher parts = FORM.matcher(text);
        return parse(parts.matches() && parts.group(2).isEmpty() ? text + defaultUnit : text);
    }

    /**
     * Returns a length of time from one millisecond to {@code max}.
     *
     * @param key the name of the option or field, for the message
     * @throws IllegalArgumentException if the text is malformed or out of range
     */
    public static Duration upTo(Duration max, String key, String text) {
        return parse(text)
                .filter(time -> !time.isZero() && time.compareTo(max) <= 0)
                .orElseThrow(() -> new IllegalArgumentException(
                        key + "=" + text + " must be from 1ms to " + format(max) + ", with the unit ms, s, m, h or d"));
    }

    /** Writes the whole milliseconds of a length of time in the largest unit that needs no decimals. */
    public static String format(Duration time) {
        long ms = time.toMillis();
        String unit = Stream.of("d", "h", "m", "s")
                .filter(one -> ms != 0 && ms % unitMs(one) == 0)
                .findFirst()
                .orElse("ms");
        return (ms / unitMs(unit)) + unit;
    }

    private static long unitMs(String unit) {
        return switch (unit) {
            case "d" -> 86_400_000;
            case "h" -> 3_600_000;
            case "m" -> 60_000;
            case "s" -> 1_000;
            default -> 1;
        };
    }
}
