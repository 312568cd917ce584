package io.gregor.shell.internal.command;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/** The positional arguments and options of a command. Owned by the thread that runs the command. */
public sealed class ParsedArguments permits Invocation {
    private final String command;
    private final List<String> plain = new ArrayList<>();
    private final Map<String, List<String>> options = new HashMap<>();

    ParsedArguments(String command) {
        this.command = command;
    }

    ParsedArguments(ParsedArguments other) {
        this(other.command);
        plain.addAll(other.plain);
        options.putAll(other.options);
    }

    void add(String word) {
        plain.add(word);
    }

    void add(String option, String value) {
        options.computeIfAbsent(option, name -> new ArrayList<>()).add(value);
    }

    int count() {
        return plain.size();
    }

    /** Returns the required argument at this position. */
    public String word(int place) {
        return plain.get(place);
    }

    /** Returns the optional argument at this position. */
    public Optional<String> find(int place) {
        return place < plain.size() ? Optional.of(plain.get(place)) : Optional.empty();
    }

    /** Returns the arguments from this position on. */
    public List<String> from(int place) {
        return place < plain.size() ? Collections.unmodifiableList(plain.subList(place, plain.size())) : List.of();
    }

    /** Whether a flag was given. */
    public boolean has(String flag) {
        return options.containsKey(flag);
    }

    /** The value of an option that may be given once. */
    public Optional<String> value(String option) {
        return values(option).stream().findFirst();
    }

    /**
     * The number of an option that may be given once.
     *
     * @throws UsageException if it is no number, or not within these limits
     */
    public OptionalLong longNumber(String option, long least, long most) {
        Optional<String> typed = value(option);
        if (typed.isEmpty()) {
            return OptionalLong.empty();
        }
        return typed.filter(word -> word.matches("\\d{1,18}"))
                .map(Long::valueOf)
                .filter(number -> number >= least && number <= most)
                .map(OptionalLong::of)
                .orElseThrow(() -> new UsageException(
                        option.substring(2) + "=" + typed.get() + " must be a number from " + least + " to " + most));
    }

    /** As {@link #longNumber}. */
    public OptionalInt number(String option, int least, int most) {
        return longNumber(option, least, most).stream()
                .mapToInt(Math::toIntExact)
                .findFirst();
    }

    /** All values of an option, in order. */
    public List<String> values(String option) {
        return options.getOrDefault(option, List.of());
    }

    /**
     * Parses {@code key=value} arguments and keeps their order.
     *
     * @throws IllegalArgumentException if one is not of this form, or a key comes twice
     */
    public Map<String, String> pairs(List<String> words) {
        Map<String, String> pairs = new LinkedHashMap<>();
        for (String word : words) {
            int equals = word.indexOf('=');
            if (equals < 1) {
                throw new IllegalArgumentException(word + " must be KEY=VALUE, help " + command + " shows an example");
            }
            String key = word.substring(0, equals);
            if (key.startsWith("'") || key.startsWith("\"")) {
                throw new UsageException("key=" + key + " begins with a quote; remove the inner quotes");
            }
            if (pairs.put(key, word.substring(equals + 1)) != null) {
                throw new IllegalArgumentException("key=" + key + " is given twice, give it once");
            }
        }
        return pairs;
    }

    /**
     * Parses the argument at this position, which must be a number of at least 1.
     *
     * @throws IllegalArgumentException if it is not
     */
    public int positive(int place) {
        String word = word(place);
        try {
            int number = Integer.parseInt(word);
            if (number > 0) {
                return number;
            }
        } catch (NumberFormatException notANumber) {
            throw notPositive(word);
        }
        throw notPositive(word);
    }

    private IllegalArgumentException notPositive(String word) {
        return new IllegalArgumentException(word + " must be a number >= 1, help " + command + " shows an example");
    }
}
