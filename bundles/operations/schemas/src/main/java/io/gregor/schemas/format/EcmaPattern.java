package io.gregor.schemas.format;

import com.networknt.schema.regex.RegularExpression;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A pattern of JSON Schema, which has JavaScript's syntax. Java's matcher is the fastest, but needs stack for each round
 * of a repeated group. So a long text goes to RE2/J if that understands the pattern. Shared: any thread.
 */
final class EcmaPattern implements RegularExpression {
    private static final String SPACES =
            "\\s\\x0B\\xA0\\x{1680}\\x{2000}-\\x{200A}\\x{2028}\\x{2029}\\x{202F}\\x{205F}\\x{3000}\\x{FEFF}";
    private static final Pattern TOKEN =
            Pattern.compile("\\\\u\\p{XDigit}{4}|\\\\[pPx]\\{[^}]*+}|\\\\.|\\{\\d++(?:,\\d*+)?}|.", Pattern.DOTALL);
    private static final Pattern REPEATED_GROUP = Pattern.compile("\\)[*+{]");
    private static final Pattern COUNT = Pattern.compile("(?<=[{,])\\d{1,9}(?=,?})");
    private static final int MAX_COPIES = 100_000;
    private static final int LONGEST_FOR_RECURSION = 200;
    private static final int CHARACTERS_PER_STEP = 8;

    private final Pattern quick;
    private final com.google.re2j.@Nullable Pattern flat;

    EcmaPattern(String ecma) {
        String text = translated(ecma);
        quick = Pattern.compile(text);
        flat = REPEATED_GROUP.matcher(text).find() && copies(ecma) <= MAX_COPIES ? forRe2(text) : null;
    }

    /** RE2/J copies a group for each repetition, so counts within counts would fill the heap. */
    private static long copies(String pattern) {
        return COUNT.matcher(pattern)
                .results()
                .mapToLong(count -> Math.max(1, Long.parseLong(count.group())))
                .reduce(1, (product, count) -> Math.min(product * count, Integer.MAX_VALUE));
    }

    private static com.google.re2j.@Nullable Pattern forRe2(String text) {
        try {
            return com.google.re2j.Pattern.compile(text.replaceAll("\\\\u(\\p{XDigit}{4})", "\\\\x{$1}"));
        } catch (com.google.re2j.PatternSyntaxException looksAheadOrBack) {
            return null;
        }
    }

    /** In JavaScript, {@code $} is only the very end, spaces are Unicode's, and a brace that counts nothing is a letter. */
    private static String translated(String ecma) {
        StringBuilder java = new StringBuilder();
        boolean isInClass = false;
        for (Matcher next = TOKEN.matcher(ecma); next.find(); ) {
            String token = next.group();
            java.append(
                    switch (token) {
                        case "\\s" -> isInClass ? SPACES : "[" + SPACES + "]";
                        case "\\S" -> isInClass ? token : "[^" + SPACES + "]";
                        case "$" -> isInClass ? token : "\\z";
                        case "{", "}" -> "\\" + token;
                        case "[" -> isInClass ? "\\[" : token;
                        default -> token;
                    });
            isInClass = token.equals("[") || (isInClass && !token.equals("]"));
        }
        return java.toString();
    }

    @Override
    public boolean matches(String value) {
        Budget budget = BoundedValidation.running();
        if (flat != null && value.length() > LONGEST_FOR_RECURSION) {
            budget.spend((long) value.length() * (1 + flat.programSize() / 64));
            return flat.matcher(value).find();
        }
        return quick.matcher(new PaidText(value, budget)).find();
    }

    /** Charges for each character that the matcher reads, however often. */
    private static final class PaidText implements CharSequence {
        private final String text;
        private final Budget budget;
        private int reads;

        PaidText(String text, Budget budget) {
            this.text = text;
            this.budget = budget;
        }

        @Override
        public char charAt(int index) {
            if (++reads % CHARACTERS_PER_STEP == 0) {
                budget.spend(1);
            }
            return text.charAt(index);
        }

        @Override
        public int length() {
            return text.length();
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return text.subSequence(start, end);
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
