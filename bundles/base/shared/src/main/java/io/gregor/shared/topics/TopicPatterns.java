package io.gregor.shared.topics;

import java.util.List;

/** The topics that a filter declares: names, and prefixes that end in a star. Immutable. */
public record TopicPatterns(List<String> patterns) {

    public static boolean isValid(String pattern) {
        return !pattern.isEmpty() && pattern.matches("[\\w.-]*+\\*?");
    }

    public boolean isEmpty() {
        return patterns.isEmpty();
    }

    public boolean has(String topic) {
        return patterns.stream().anyMatch(pattern -> matches(pattern, topic));
    }

    private static boolean matches(String pattern, String topic) {
        if (pattern.equals("*")) {
            return !topic.startsWith("__");
        }
        return pattern.endsWith("*") ? topic.regionMatches(0, pattern, 0, pattern.length() - 1) : pattern.equals(topic);
    }
}
