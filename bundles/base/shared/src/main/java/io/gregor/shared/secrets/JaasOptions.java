package io.gregor.shared.secrets;

import java.util.function.BiConsumer;
import java.util.function.IntPredicate;

/**
 * Reads the options {@code name=value} of a JAAS configuration in one pass. It accepts any text, because the secrets of
 * a malformed configuration must be found too. Owned by the thread that reads.
 */
final class JaasOptions {
    private final String text;
    private int at;

    private JaasOptions(String text) {
        this.text = text;
    }

    /** Passes on each name with its value as typed, without the quotes. An open quote lasts to the end. */
    static void read(String text, BiConsumer<String, String> each) {
        new JaasOptions(text).read(each);
    }

    /** Removes the backslash of each escape. */
    static String unescaped(String value) {
        StringBuilder plain = new StringBuilder();
        boolean isEscaped = false;
        for (int i = 0; i < value.length(); i++) {
            isEscaped = !isEscaped && value.charAt(i) == '\\';
            if (!isEscaped) {
                plain.append(value.charAt(i));
            }
        }
        return plain.toString();
    }

    private void read(BiConsumer<String, String> each) {
        while (at < text.length()) {
            String name = take(letter -> !endsValue(letter) && letter != '=' && letter != '"');
            if (name.isEmpty()) {
                at++;
                continue;
            }
            take(Character::isWhitespace);
            if (skip('=')) {
                take(Character::isWhitespace);
                each.accept(name, skip('"') ? quoted() : take(letter -> !endsValue(letter)));
            }
        }
    }

    private String quoted() {
        int start = at;
        while (at < text.length() && text.charAt(at) != '"') {
            at = Math.min(text.length(), at + (text.charAt(at) == '\\' ? 2 : 1));
        }
        String value = text.substring(start, at);
        skip('"');
        return value;
    }

    private String take(IntPredicate isPart) {
        int start = at;
        while (at < text.length() && isPart.test(text.charAt(at))) {
            at++;
        }
        return text.substring(start, at);
    }

    private boolean skip(char letter) {
        boolean isThere = at < text.length() && text.charAt(at) == letter;
        if (isThere) {
            at++;
        }
        return isThere;
    }

    private static boolean endsValue(int letter) {
        return Character.isWhitespace(letter) || letter == ';';
    }
}
