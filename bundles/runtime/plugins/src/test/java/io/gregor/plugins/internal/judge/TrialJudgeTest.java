package io.gregor.plugins.internal.judge;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.plugin.Plugins.Terms;
import io.gregor.internal.plugin.ServingBundles.Lateness;
import io.gregor.plugins.internal.judge.TrialSample.FilterTally;
import io.gregor.plugins.internal.judge.TrialSample.ServedKey;
import io.gregor.plugins.internal.judge.TrialSample.Tally;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Feeds the judge one sample of growing counters per second. */
class TrialJudgeTest {
    private Lateness lateness = Lateness.NONE;
    private static final long MS = 1_000_000;
    private static final ServedKey METADATA = new ServedKey("broker", (short) 3);
    private static final ServedKey PRODUCE = new ServedKey("broker", (short) 0);

    private final Map<ServedKey, Tally> trial = new HashMap<>();
    private final Map<ServedKey, Tally> previous = new HashMap<>();
    private FilterTally filters = FilterTally.NONE;
    private FilterTally previousFilters = FilterTally.NONE;
    private List<String> out = List.of();
    private long nowMs;

    private TrialJudge judge(double errorPercent, double latencyFactor) {
        return new TrialJudge(new Terms(30, Duration.ZERO, errorPercent, latencyFactor), sample());
    }

    private TrialSample sample() {
        return new TrialSample(nowMs, Map.copyOf(trial), Map.copyOf(previous), filters, previousFilters, out, lateness);
    }

    private Optional<String> evaluate(TrialJudge judge) {
        nowMs += 1000;
        return judge.evaluate(sample());
    }

    private static void serve(Map<ServedKey, Tally> who, ServedKey key, long requests, long errors, double meanMs) {
        long ns = (long) (meanMs * MS * requests);
        who.merge(key, new Tally(requests, 0, errors, ns), Tally::plus);
    }

    @Test
    void passesWithTheSameMetricsAsThePreviousHandler() {
        TrialJudge judge = judge(1, 2);
        for (int second = 0; second < 100; second++) {
            serve(trial, METADATA, 100, 3, 2);
            serve(previous, METADATA, 300, 9, 2);
            assertThat(evaluate(judge)).isEmpty();
        }
        assertThat(judge.metrics()).startsWith("requests=10000 errors=300").contains("expectedErrorPercent=3.00");
    }

    @Test
    void reportsAHigherErrorRateWithItsMetrics() {
        TrialJudge judge = judge(1, 2);
        serve(trial, METADATA, 100, 10, 2);
        serve(previous, METADATA, 1000, 20, 2);

        assertThat(evaluate(judge))
                .contains("requests with errors are 10.00% (10 of 100), expected 2.00%, limit 1.00% above");
    }

    @Test
    void fewRequestsSayNothingOfErrors() {
        TrialJudge judge = judge(1, 2);
        serve(trial, METADATA, 49, 49, 2);
        assertThat(evaluate(judge)).isEmpty();

        serve(trial, METADATA, 1, 1, 2);
        assertThat(evaluate(judge)).isPresent();
    }

    @Test
    void fiveFailuresEndTheTrialRegardlessOfThePreviousHandler() {
        TrialJudge judge = judge(1, 2);
        trial.put(METADATA, new Tally(5, 5, 0, 0));
        previous.put(METADATA, new Tally(1000, 1000, 1000, 0));

        assertThat(evaluate(judge))
                .hasValueSatisfying(reason -> assertThat(reason).startsWith("failed requests are 100.00%"));
    }

    @Test
    void slownessHasToLast() {
        TrialJudge judge = judge(1, 2);
        for (int second = 0; second < 3; second++) {
            serve(trial, METADATA, 1000, 0, 1);
            serve(previous, METADATA, 1000, 0, 1);
            assertThat(evaluate(judge)).isEmpty();
        }
        for (int second = 0; second < 2; second++) {
            serve(trial, METADATA, 1000, 0, 20);
            assertThat(evaluate(judge)).isEmpty();
        }
        serve(trial, METADATA, 1000, 0, 20);

        assertThat(evaluate(judge))
                .hasValueSatisfying(reason ->
                        assertThat(reason).startsWith("mean response time is").endsWith("limit 3.00 ms"));
    }

    @Test
    void onePauseDoesNotEndATrialThoughItsMeanStaysHigh() {
        serve(previous, METADATA, 1000, 0, 1);
        TrialJudge judge = judge(1, 2);
        for (int second = 0; second < 10; second++) {
            serve(trial, METADATA, 100, 0, second == 2 ? 500 : 1);
            assertThat(evaluate(judge)).isEmpty();
        }
    }

    @Test
    void ignoresLatencyDuringWarmUp() {
        TrialJudge judge = judge(1, 2);
        serve(previous, METADATA, 1000, 0, 1);
        serve(trial, METADATA, 19, 0, 100);
        assertThat(evaluate(judge)).isEmpty();
        for (int second = 0; second < 10; second++) {
            serve(trial, METADATA, 20, 0, 1);
            assertThat(evaluate(judge)).isEmpty();
        }
    }

    @Test
    void keysAreComparedEachWithItself() {
        TrialJudge judge = judge(1, 2);
        for (int second = 0; second < 5; second++) {
            serve(trial, PRODUCE, 1000, 0, 30);
            serve(previous, PRODUCE, 100, 0, 30);
            serve(previous, METADATA, 10_000, 0, 0.1);
            assertThat(evaluate(judge)).isEmpty();
        }
    }

    @Test
    void usesEarlierMetricsIfThePreviousHandlerIsIdle() {
        serve(previous, METADATA, 1000, 0, 1);
        TrialJudge judge = judge(1, 2);
        serve(trial, METADATA, 20, 0, 4);
        evaluate(judge);
        for (int second = 0; second < 2; second++) {
            serve(trial, METADATA, 400, 0, 4);
            evaluate(judge);
        }
        serve(trial, METADATA, 200, 0, 4);

        assertThat(evaluate(judge))
                .contains("mean response time is 4.00 ms (1000 of them), expected 1.00 ms, limit 3.00 ms");
    }

    @Test
    void withoutAPreviousHandlerTheLimitIsAbsolute() {
        TrialJudge judge = judge(1, 2);
        for (int second = 0; second < 5; second++) {
            serve(trial, METADATA, 100, 0, 100);
            assertThat(evaluate(judge)).isEmpty();
        }
        for (int second = 0; second < 2; second++) {
            serve(trial, METADATA, 1000, 0, 200);
            evaluate(judge);
        }
        serve(trial, METADATA, 1000, 0, 200);

        assertThat(evaluate(judge))
                .hasValueSatisfying(reason -> assertThat(reason).endsWith("limit 101.00 ms"));
    }

    @Test
    void whatGoesBadLateIsNotHiddenByAGoodPast() {
        TrialJudge judge = judge(1, 2);
        for (int second = 0; second < 600; second++) {
            serve(trial, METADATA, 100, 0, 1);
            assertThat(evaluate(judge)).isEmpty();
        }
        for (int second = 0; second < 3; second++) {
            serve(trial, METADATA, 100, 50, 1);
        }

        assertThat(evaluate(judge))
                .hasValueSatisfying(reason -> assertThat(reason).contains("(150 of"));
    }

    @Test
    void aDisabledFilterEndsTheTrial() {
        TrialJudge judge = judge(1, 2);
        out = List.of("Masking");

        assertThat(evaluate(judge)).contains("its filters were disabled: Masking");
    }

    @Test
    void faultsOfFiltersEndTheTrial() {
        TrialJudge judge = judge(1, 2);
        filters = new FilterTally(400, 4, MS);
        assertThat(evaluate(judge)).isEmpty();
        filters = new FilterTally(400, 5, MS);

        assertThat(evaluate(judge)).contains("filter faults are 1.25% (5 of 400), expected 0.00%, limit 1.00% above");
    }

    @Test
    void aFilterIsMeasuredAgainstItsPreviousVersion() {
        previousFilters = new FilterTally(1000, 0, 10_000 * MS);
        TrialJudge judge = judge(1, 2);
        filters = new FilterTally(20, 0, 20 * 20 * MS);
        evaluate(judge);
        filters = filters.plus(new FilterTally(100, 0, 100 * 20 * MS));
        for (int second = 0; second < 5; second++) {
            assertThat(evaluate(judge)).isEmpty();
        }
        FilterTally slow = new FilterTally(1000, 0, 1000 * 30 * MS);
        for (int second = 0; second < 2; second++) {
            filters = filters.plus(slow);
            evaluate(judge);
        }
        filters = filters.plus(slow);

        assertThat(evaluate(judge))
                .hasValueSatisfying(reason -> assertThat(reason).startsWith("mean time of its filters"));
    }

    @Test
    void previousMetricsCoverOnlyTheKeysOfTheTrial() {
        TrialJudge judge = judge(1, 2);
        serve(trial, METADATA, 10, 1, 2);
        serve(previous, METADATA, 20, 0, 1);
        serve(previous, PRODUCE, 1000, 500, 100);
        judge.count(sample());

        assertThat(judge.metrics())
                .isEqualTo("requests=10 errors=1 failures=0 meanMs=2.00 formerRequests=20 expectedErrorPercent=0.00"
                        + " expectedMeanMs=50.00");
    }

    @Test
    void knowsWhetherItWasUsedAtAll() {
        TrialJudge judge = judge(1, 2);
        evaluate(judge);
        assertThat(judge.uses()).isZero();
        serve(trial, METADATA, 1, 0, 1);
        evaluate(judge);
        assertThat(judge.uses()).isPositive();
    }

    @Test
    void countsOverdueRequestsAsFailuresEvenIfTheyAreFew() {
        TrialJudge judge = judge(1, 2);
        serve(trial, METADATA, 3, 0, 2);
        lateness = new Lateness(4, 5_000);

        assertThat(evaluate(judge).orElseThrow()).contains("overdue=4 answered=3");
    }

    @Test
    void toleratesOverdueRequestsWithinTheErrorLimit() {
        TrialJudge judge = judge(1, 2);
        serve(trial, METADATA, 100, 0, 2);
        lateness = new Lateness(1, 0);

        assertThat(evaluate(judge)).isEmpty();
    }
}
