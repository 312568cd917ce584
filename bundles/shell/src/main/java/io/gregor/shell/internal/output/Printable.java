package io.gregor.shell.internal.output;

/** Keeps text that clients have chosen, such as a group id or a record, from steering the terminal. Immutable. */
public final class Printable {
    private Printable() {}

    /** Replaces control characters, line breaks and changes of the writing direction with escapes. */
    public static String of(String text) {
        if (text.chars().noneMatch(Printable::isControl)) {
            return text;
        }
        StringBuilder out = new StringBuilder();
        text.chars().forEach(letter -> out.append(isControl(letter) ? escape(letter) : Character.toString(letter)));
        return out.toString();
    }

    private static boolean isControl(int letter) {
        return Character.isISOControl(letter)
                || (letter >= 0x2028 && letter <= 0x202e)
                || (letter >= 0x2066 && letter <= 0x2069);
    }

    private static String escape(int letter) {
        return switch (letter) {
            case '\n' -> "\\n";
            case '\r' -> "\\r";
            case '\t' -> "\\t";
            default -> String.format(letter < 0x80 ? "\\x%02x" : "\\u%04x", letter);
        };
    }
}
