package io.gregor.rules;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The constants of an enum as users type them: {@code dead-letter} for DEAD_LETTER. Immutable. */
public final class Words {
    private Words() {}

    /** The word for a constant. */
    public static String of(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** All words in the order of their constants, such as for the suggestions of a command. */
    public static <E extends Enum<E>> List<String> all(Class<E> type) {
        return Stream.of(type.getEnumConstants()).map(Words::of).toList();
    }

    /**
     * Returns the constant for a word.
     *
     * @param key the name of the option or field, for the message
     * @throws IllegalArgumentException with the choices, if the word is none of them
     */
    public static <E extends Enum<E>> E parse(Class<E> type, String key, String word) {
        int place = all(type).indexOf(word);
        if (place < 0) {
            throw new IllegalArgumentException(key + "=" + word + " must be one of " + String.join(", ", all(type)));
        }
        return type.getEnumConstants()[place];
    }
}
