package io.gregor.balance;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.api.cluster.ClusterHealth;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PaceTest {
    private final Pace pace = new Pace();
    private long requests;
    private long timeNs;

    @Test
    void slowsDownWhileProducersWaitLongerAndRecovers() {
        assertThat(Stream.of(4, 4, 4, 4, 4, 4, 4, 5, 8, 8, 8, 4, 4).map(this::after))
                .containsExactly(4L, 1L, 1L, 1L, 1L, 2L, 2L, 4L, 2L, 1L, 1L, 1L, 2L);
    }

    @Test
    void theBusyMomentOfTheOrderIsNotTakenForRest() {
        Stream.of(9, 9, 4).forEach(this::after);
        assertThat(pace.isMeasuring()).isTrue();
        after(4);
        assertThat(pace.isMeasuring()).isFalse();

        assertThat(Stream.of(8, 8, 8, 8).map(this::after)).containsOnly(1L);
    }

    @Test
    void withoutProducersItWaitsForNothingAndReachesFullSpeed() {
        for (int interval = 0; interval < 5; interval++) {
            pace.observe(Map.of(1, new ClusterHealth.Report(false, 0, 0)), 0);
            assertThat(pace.isMeasuring()).isFalse();
        }

        assertThat(pace.of(16)).isEqualTo(16);
    }

    @Test
    void aNodeThatCountsFromZeroAgainIsNotWorse() {
        Stream.of(4, 4, 4, 4, 4).forEach(this::after);
        requests = 0;
        timeNs = 0;

        assertThat(after(100)).isEqualTo(2);
    }

    @Test
    void anUpdateLastsOverThePauseBetweenTwoNodes() {
        pace.observe(Map.of(1, new ClusterHealth.Report(true, 0, 0)), 0);
        pace.observe(Map.of(), 3_000);

        assertThat(pace.isUpdating(14_999)).isTrue();
        assertThat(pace.isUpdating(15_000)).isFalse();
    }

    @Test
    void aRestKeepsSmallMovesToTheRate() {
        assertThat(pace.restMs(0, 4_000)).isEqualTo(750);
        assertThat(pace.restMs(3_000, 4_000)).isEqualTo(3_000);
    }

    private long after(int meanMs) {
        requests += 100;
        timeNs += 100L * meanMs * 1_000_000;
        pace.observe(Map.of(1, new ClusterHealth.Report(false, requests, timeNs)), 0);
        return pace.of(16);
    }
}
