package io.gregor.rules;

import java.util.List;
import java.util.regex.Pattern;
import org.apache.kafka.common.requests.RequestContext;

/**
 * Names of principals, clients or topics. Each pattern is an exact name, or a prefix with a {@code *} at its end;
 * {@link #ofTopics} also takes suffixes. Case matters. Immutable.
 *
 * @param patterns as the user has typed them
 * @param sparesInternalTopics whether a lone {@code *} leaves out the names that begin with two underscores
 */
public record Names(List<String> patterns, boolean sparesInternalTopics) {
    /** A comma before a type. In a certificate's name, a comma is escaped or comes before {@code OU=} or the like. */
    private static final Pattern BETWEEN_PRINCIPALS = Pattern.compile("(?<![\\\\\\s])\\s*+,\\s*+(?=[\\w.-]++:)");

    /** Copies the patterns without a check. */
    public Names {
        patterns = List.copyOf(patterns);
    }

    /**
     * Names in a rule. A lone {@code *} stands for every name, also that of an internal topic.
     *
     * @throws IllegalArgumentException if a pattern has a {@code *} before its end
     */
    public Names(List<String> patterns) {
        this(patterns, false);
        for (String pattern : patterns) {
            int star = pattern.indexOf('*');
            if (star >= 0 && star < pattern.length() - 1) {
                throw new IllegalArgumentException("name=" + pattern + " may have a * only at its end");
            }
        }
    }

    /**
     * Topics as a filter declares them: a lone {@code *} leaves out internal topics, which {@code __*} selects. A
     * pattern that fails {@link #isTopicPattern} fits no topic.
     */
    public static Names ofFilteredTopics(List<String> patterns) {
        return new Names(patterns, true);
    }

    /**
     * Topics in a rule. A pattern may also be a suffix, such as {@code *-changelog}.
     *
     * @throws IllegalArgumentException if a pattern has a {@code *} in its middle, or two
     */
    public static Names ofTopics(List<String> patterns) {
        for (String pattern : patterns) {
            if (!pattern.matches("\\*[^*]*+|[^*]*+\\*?")) {
                throw new IllegalArgumentException("topic=" + pattern + " may have one *, at its start or its end");
            }
        }
        return new Names(patterns, false);
    }

    /**
     * Checks the topics that a user has typed. Do not check those of a stored rule, which must still load.
     *
     * @throws IllegalArgumentException if one can fit no topic, such as {@code a,b}
     */
    public static void checkTopics(List<String> patterns) {
        for (String pattern : patterns) {
            if (!pattern.matches("[\\w.*-]{1,250}+")) {
                throw new IllegalArgumentException(
                        "topic=" + pattern + " can fit no topic: a name has only letters, digits, '.', '_' and '-';"
                                + " repeat the option for several");
            }
        }
    }

    /** Whether a pattern has only the characters of a topic's name, and at most a {@code *} at its end. */
    public static boolean isTopicPattern(String pattern) {
        return !pattern.isEmpty() && pattern.matches("[\\w.-]*+\\*?");
    }

    /**
     * Names of principals, such as {@code User:alice}.
     *
     * @throws IllegalArgumentException if one lacks its type, since a rule for it would silently do nothing
     */
    public static Names ofPrincipals(List<String> patterns) {
        for (String pattern : patterns) {
            if (!pattern.equals("*") && (pattern.indexOf(':') < 1 || pattern.startsWith("user:"))) {
                throw new IllegalArgumentException("principal=" + pattern + " must have its type, as in User:alice");
            }
        }
        return new Names(patterns);
    }

    /** Splits a typed list such as {@code User:a,User:b}. Never split a stored name, which must keep its meaning. */
    static List<String> splitPrincipals(String typed) {
        return List.of(BETWEEN_PRINCIPALS.split(typed, -1));
    }

    /** Whether one principal was probably meant as several. The commas of a certificate's name do not count. */
    static boolean looksLikeList(String principal) {
        return splitPrincipals(principal).size() > 1
                || principal.matches("(?s).*[,;\\s]User:.*")
                || (principal.contains(",") && !principal.contains("="));
    }

    /** The principal of a request as ACLs name it. Use this instead of {@code toString}, which a subclass may change. */
    public static String principal(RequestContext client) {
        return client.principal.getPrincipalType() + ":" + client.principal.getName();
    }

    /** Whether there is no pattern. */
    public boolean isEmpty() {
        return patterns.isEmpty();
    }

    /** Whether a pattern fits the name. */
    public boolean has(String name) {
        for (String pattern : patterns) {
            if (fits(pattern, name)) {
                return true;
            }
        }
        return false;
    }

    private boolean fits(String pattern, String name) {
        if (sparesInternalTopics && pattern.equals("*")) {
            return !name.startsWith("__");
        }
        if (!sparesInternalTopics && pattern.startsWith("*")) {
            int length = pattern.length() - 1;
            return name.regionMatches(name.length() - length, pattern, 1, length);
        }
        return pattern.endsWith("*") ? name.regionMatches(0, pattern, 0, pattern.length() - 1) : pattern.equals(name);
    }

    /** Like {@link #has}, but no pattern means all names. */
    public boolean admit(String name) {
        return patterns.isEmpty() || has(name);
    }
}
