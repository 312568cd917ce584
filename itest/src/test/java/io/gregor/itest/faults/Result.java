package io.gregor.itest.faults;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Immutable. What the report shows. Times are milliseconds since the epoch.
 *
 * @param program {@code Gregor} or {@code Kafka}
 * @param command runs the same schedule again
 * @param healing from the end of the last fault to full ISRs and working clients; empty if that never came
 */
public record Result(
        String program,
        int nodes,
        long seed,
        String command,
        long beginMs,
        long endMs,
        Optional<Duration> healing,
        List<Timeline.Event> events,
        List<Timeline.Finding> findings,
        List<Workload.Second> seconds,
        Map<String, Long> counts) {
    public boolean isPassed() {
        return findings.isEmpty();
    }
}
