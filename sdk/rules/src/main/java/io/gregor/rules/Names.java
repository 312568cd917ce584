package io.gregor.rules;

import java.util.List;
import org.apache.kafka.common.requests.RequestContext;

/**
 * Names of principals, clients or topics. Each pattern is an exact name, or a prefix with a {@code *} at its end. Case
 * matters. Immutable.
 *
 * @param patterns as the user has typed them
 * @param sparesInternalTopics whether a lone {@code *} leaves out the names that begin with two underscores
 */
public record Names(List<String> patterns, boolean sparesInternalTopics) {
    /** Copies the patterns without a check, so a {@code *} before the end is an ordinary character. */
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
        return pattern.endsWith("*") ? name.regionMatches(0, pattern, 0, pattern.length() - 1) : pattern.equals(name);
    }

    /** Like {@link #has}, but no pattern means all names. */
    public boolean admit(String name) {
        return patterns.isEmpty() || has(name);
    }
}
