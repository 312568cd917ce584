package io.gregor.dispatch.internal.filter;

import java.util.List;

/** The topics that a filter declares: names, and prefixes that end in a star. Immutable. */
record TopicPatterns(List<String> patterns) {

    static boolean isValid(String pattern) {
        return !pattern.isEmpty() && pattern.matches("[\\w.-]*+\\*?");
    }

    boolean isEmpty() {
        return patterns.isEmpty();
    }

    boolean has(String topic) {
        return patterns.stream().anyMatch(pattern -> matches(pattern, topic));
    }

    private static boolean matches(String pattern, String topic) {
        if (pattern.equals("*")) {
            return !topic.startsWith("__");
        }
        return pattern.endsWith("*") ? topic.regionMatches(0, pattern, 0, pattern.length() - 1) : pattern.equals(topic);
    }
}
