package io.gregor.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.api.shell.StatusLine;
import io.gregor.rules.Outcomes.Failing;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OutcomesTest {
    private static final StatusLine LINE = StatusLine.of(StatusLine.Level.WARNING, "check", "", "text", "command");

    private long nowMs = 1_000;
    private int version = 1;
    private Outcomes<String> outcomes = Outcomes.onlyFailing(() -> nowMs);

    @Test
    void aSubjectFailsFromTwentyFailuresAndFiveSecondsUntilItsNextSuccess() {
        add(0, 19);
        assertThat(after(4_999)).isEmpty();
        add(0, 1);
        assertThat(after(0)).isEmpty();
        assertThat(after(1)).hasSize(1);

        add(1, 1_000);
        assertThat(after(5_000)).isEmpty();
        add(0, 19);
        assertThat(after(5_000)).isEmpty();
    }

    @Test
    void itEndsTwoMinutesAfterTheLastFailureAndAtOnceWithOtherRules() {
        add(0, 20);
        assertThat(after(119_999)).hasSize(1);
        assertThat(after(1)).isEmpty();

        add(0, 1);
        assertThat(after(0)).hasSize(1);
        version++;
        assertThat(after(0)).isEmpty();
        version--;
        assertThat(after(0)).isEmpty();
    }

    @Test
    void onlyRulesThatChangedAfterTheLastSuccessAreBlamed() {
        add(1, 0);
        add(0, 20);
        assertThat(after(5_000).get(0).blame(LINE, "key").onset()).isEmpty();

        version++;
        add(0, 20);
        assertThat(after(5_000).get(0).blame(LINE, "key").onset())
                .contains(new StatusLine.Onset(1_000, 6_000, List.of("key")));
    }

    @ParameterizedTest
    @CsvSource({"0.05, false", "0.5, false", "0.97, true", "1, true"})
    void nearlyAlwaysMeansMoreThanNineInTen(double badShare, boolean isReported) {
        outcomes = Outcomes.nearlyAlwaysFailing(() -> nowMs);
        Random random = new Random(1);
        for (int record = 0; record < 20_000; record++) {
            int bad = random.nextDouble() < badShare ? 1 : 0;
            add(1 - bad, bad);
            assertThat(after(100).size() == 1 == isReported || (isReported && record < 200))
                    .as("record %s", record)
                    .isTrue();
        }
    }

    @Test
    void rareSuccessesDoNotKeepOldFailuresAlive() {
        outcomes = Outcomes.nearlyAlwaysFailing(() -> nowMs);
        add(0, 1_000_000);
        assertThat(after(60_000)).hasSize(1);
        add(1, 0);
        assertThat(after(60_000)).isEmpty();

        add(1, 0);
        add(0, 1);
        assertThat(after(5_000)).isEmpty();
    }

    @Test
    void aFloodIsBoundedAndDoesNotPushOutANightlyJob() {
        add(1, 0);
        after(Duration.ofDays(1).toMillis());
        add(1, 0);
        IntStream.range(0, 100_000).forEach(id -> outcomes.add("client-" + id, version, "", 1, 0));
        assertThat(IntStream.range(0, 100_000).filter(id -> outcomes.knows("client-" + id)))
                .hasSize(Outcomes.MAX_SUBJECTS - 1);

        after(Duration.ofMinutes(3).toMillis());
        assertThat(outcomes.knows("client-0")).isFalse();
        assertThat(outcomes.knows("job")).isTrue();
        after(Duration.ofDays(8).toMillis());
        assertThat(outcomes.knows("job")).isFalse();
    }

    private void add(int successes, int failures) {
        outcomes.add("job", version, "rule", successes, failures);
    }

    private List<Failing<String>> after(long ms) {
        nowMs += ms;
        return outcomes.failing(subject -> version);
    }
}
