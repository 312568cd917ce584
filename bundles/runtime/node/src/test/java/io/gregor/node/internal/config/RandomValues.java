package io.gregor.node.internal.config;

import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.ConfigDef;

/** Values for a key: near its default, at its limits, of another type, and mistyped. Owned by the test's thread. */
final class RandomValues {
    private static final Pattern WORD = Pattern.compile("-?\\w+(\\.\\d+)?");
    private static final List<String> NUMBERS = List.of(
            "-2", "-1", "0", "1", "2", "100", "32768", "2147483647", "2147483648", "9223372036854775807", "0.5");
    private static final List<String> TEXTS = List.of(
            "",
            "foo",
            "true",
            "FALSE",
            "NaN",
            "1e3",
            "10MB",
            "*",
            ",",
            "a,a",
            "a\nb",
            "a\0",
            "java.lang.String",
            "SSL",
            "CONTROLLER",
            "127.0.0.1:5",
            "1@127.0.0.1:5",
            "PLAINTEXT://127.0.0.1:5",
            "PLAINTEXT://127.0.0.1:99999");
    private static final List<String> FORMS = List.of("\"%s\"", "%s,", "%s # a", "%S", "%1$s,%1$s", "%1$s;%1$s");

    private final Random random;

    RandomValues(long seed) {
        random = new Random(seed);
    }

    String next(ConfigDef.ConfigKey key) {
        String usual =
                key.hasDefault() ? Objects.toString(ConfigDef.convertToString(key.defaultValue, key.type), "") : "1";
        return switch (random.nextInt(5)) {
            case 0 -> oneOf(NUMBERS);
            case 1 -> oneOf(TEXTS);
            case 2 -> oneOf(FORMS).formatted(usual);
            case 3 -> nearLimit(key);
            default ->
                key.defaultValue instanceof Number number
                        ? Long.toString((long) (number.doubleValue() * Math.exp(random.nextGaussian())))
                        : usual;
        };
    }

    /** The description of a validator has its limits or its choices. */
    private String nearLimit(ConfigDef.ConfigKey key) {
        List<String> words = WORD.matcher(Objects.toString(key.validator, ""))
                .results()
                .map(MatchResult::group)
                .toList();
        String word = oneOf(words.isEmpty() ? TEXTS : words);
        return word.matches("-?\\d{1,18}") ? Long.toString(Long.parseLong(word) + random.nextInt(-1, 2)) : word;
    }

    private String oneOf(List<String> values) {
        return values.get(random.nextInt(values.size()));
    }
}
