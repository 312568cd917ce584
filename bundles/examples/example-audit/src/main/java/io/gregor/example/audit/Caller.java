package io.gregor.example.audit;

import java.util.Comparator;
import org.apache.kafka.common.requests.RequestContext;

/**
 * The sender of a request. Immutable.
 *
 * @param principal such as {@code User:alice}
 * @param client the client id
 */
record Caller(String principal, String client) implements Comparable<Caller> {
    /** The sum of all callers that have no line of their own. */
    static final Caller OTHERS = new Caller("(others)", "(others)");

    private static final int LONGEST = 128;
    private static final Comparator<Caller> BY_NAME =
            Comparator.comparing(Caller::principal).thenComparing(Caller::client);

    /** Clients choose these names, so they are truncated and their control characters are replaced. */
    static Caller of(RequestContext context) {
        String client = context.clientId();
        return new Caller(plain(context.principal.toString()), client == null ? "" : plain(client));
    }

    private static String plain(String name) {
        String cut = name.length() > LONGEST ? name.substring(0, LONGEST) + "…" : name;
        return cut.chars().anyMatch(Caller::isControl)
                ? cut.codePoints()
                        .map(point -> isControl(point) ? '?' : point)
                        .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                        .toString()
                : cut;
    }

    private static boolean isControl(int character) {
        return Character.isISOControl(character) || character == '\u2028' || character == '\u2029';
    }

    @Override
    public int compareTo(Caller other) {
        return BY_NAME.compare(this, other);
    }
}
