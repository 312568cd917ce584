package io.gregor.example.audit;

import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.config.ConfigException;

/** The period that one audit line covers. Immutable. */
record Interval(long ms) {
    static final String PREFIX = "example.audit.";
    static final String KEY = PREFIX + "interval.ms";

    private static final long SHORTEST_MS = 100;
    private static final long LONGEST_MS = TimeUnit.MINUTES.toMillis(1);

    /**
     * Parses the settings.
     *
     * @throws ConfigException if a key is unknown or a value is invalid
     */
    static Interval of(Map<String, String> settings) {
        for (String key : settings.keySet()) {
            if (!key.equals(KEY)) {
                throw new ConfigException(key + " is not a known key; the only key is " + KEY);
            }
        }
        String typed = settings.getOrDefault(KEY, String.valueOf(LONGEST_MS));
        try {
            long ms = Long.parseLong(typed.strip());
            if (ms >= SHORTEST_MS && ms <= LONGEST_MS) {
                return new Interval(ms);
            }
        } catch (NumberFormatException noNumber) {
            // reported below
        }
        throw new ConfigException(KEY + "=" + typed + " must be a whole number of milliseconds, [" + SHORTEST_MS + "..."
                + LONGEST_MS + "]");
    }
}
