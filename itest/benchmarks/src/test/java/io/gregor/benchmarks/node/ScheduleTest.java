package io.gregor.benchmarks.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ScheduleTest {
    private static final long SECOND = 1_000_000_000;

    private final Schedule schedule = new Schedule(5 * SECOND, 30_000, 3_000_000, 16);

    @Test
    void intervalThatIsNoWholeNumberDoesNotDrift() {
        assertThat(schedule.dueNs(0)).isEqualTo(5 * SECOND);
        assertThat(schedule.dueNs(3_000_000)).isEqualTo(105 * SECOND);
    }

    @Test
    void stallShowsInEveryRequestThatWasDueMeanwhile() {
        long endOfStallNs = 7 * SECOND;

        assertThat(IntStream.of(0, 30_000, 45_000).mapToObj(index -> schedule.latencyNs(index, endOfStallNs)))
                .containsExactly(2 * SECOND, SECOND, SECOND / 2);
    }

    @Test
    void responsesInOrderFindTheirRequests() {
        int[] responses = new int[16];

        for (int index = 0; index < 50; index++) {
            int connection = schedule.connection(index);
            assertThat(schedule.index(connection, responses[connection]++)).isEqualTo(index);
        }
    }

    @Test
    void leadInIsNotMeasured() {
        assertThat(schedule.isMeasured(299_999)).isFalse();
        assertThat(schedule.isMeasured(300_000)).isTrue();
    }
}
