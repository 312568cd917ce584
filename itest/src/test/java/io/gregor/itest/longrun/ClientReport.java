package io.gregor.itest.longrun;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;

/**
 * Immutable. What the application of one client library saw in a stretch of time.
 *
 * @param lost acknowledged records, earlier ones too, that a new consumer does not find
 * @param dropped connections that a node closed or refused; those that the client closed are not among them
 * @param longestPause the longest time from sending a record until it was both acknowledged and read
 */
public record ClientReport(
        String library, int acknowledged, int lost, List<String> errors, List<String> dropped, Duration longestPause) {
    public void assertNoErrorOrLoss() {
        assertThat(errors).as("errors of %s", library).isEmpty();
        assertThat(lost).as("lost records of %s", library).isZero();
    }

    @Override
    public String toString() {
        return "%s: acknowledged=%d lost=%d errors=%d dropped=%d longestPauseMs=%d"
                .formatted(library, acknowledged, lost, errors.size(), dropped.size(), longestPause.toMillis());
    }
}
