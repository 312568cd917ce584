package io.gregor.itest.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.faults.Schedule.Step;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ScheduleTest {
    private static final List<Fault> KINDS = Stream.of("a", "b", "c", "d")
            .map(name -> new Fault(name, (testbed, random) -> Fault.Effect.done(name)))
            .toList();

    @Test
    void seedDecidesTheSteps() {
        assertThat(round(Schedule.ofFaults(KINDS, 1)))
                .isEqualTo(round(Schedule.ofFaults(KINDS, 1)))
                .isNotEqualTo(round(Schedule.ofFaults(KINDS, 2)));
    }

    @Test
    void everyRoundHasEachKindOnce() {
        Schedule schedule = Schedule.ofFaults(KINDS, 1);

        assertThat(List.of(round(schedule), round(schedule), round(schedule)))
                .allSatisfy(steps -> assertThat(steps).map(Step::fault).containsExactlyInAnyOrderElementsOf(KINDS));
    }

    @Test
    void changesDoNotRepeatTheChoicesOfFaults() {
        assertThat(Schedule.ofChanges(KINDS, 1).next().seed())
                .isNotEqualTo(Schedule.ofFaults(KINDS, 1).next().seed());
    }

    private static List<Step> round(Schedule schedule) {
        return Stream.generate(schedule::next).limit(KINDS.size()).toList();
    }
}
