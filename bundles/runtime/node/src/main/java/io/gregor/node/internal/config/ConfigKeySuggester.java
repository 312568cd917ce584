package io.gregor.node.internal.config;

import io.gregor.shared.spelling.EditDistance;
import java.util.Collection;
import java.util.Locale;
import java.util.Optional;

/** Finds the known key that a mistyped one was meant to be. Immutable. */
final class ConfigKeySuggester {
    private static final int SHORT_KEY_CHARS = 8;

    private ConfigKeySuggester() {}

    /** Returns the nearest known key within an edit distance of two, or of one for short keys. */
    static Optional<String> nearest(String key, Collection<String> known) {
        int limit = key.length() < SHORT_KEY_CHARS ? 1 : 2;
        String best = null;
        int bestDistance = limit + 1;
        for (String candidate : known) {
            if (Math.abs(candidate.length() - key.length()) >= bestDistance) {
                continue;
            }
            int distance = EditDistance.between(key.toLowerCase(Locale.ROOT), candidate.toLowerCase(Locale.ROOT));
            if (distance < bestDistance
                    || (distance == bestDistance && best != null && candidate.compareTo(best) < 0)) {
                best = candidate;
                bestDistance = distance;
            }
        }
        return Optional.ofNullable(best);
    }
}
