package io.gregor.internal.handover;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class OverlapTest {
    private final Overlap overlap = new Overlap();
    private final List<String> done = new ArrayList<>();

    @Test
    void withoutAnUpdateEveryStepRunsAtOnce() {
        Overlap.NONE.atEnd(() -> done.add("end"));
        Overlap.NONE.atSwitch(() -> done.add("switch"));

        assertThat(done).containsExactly("end", "switch");
    }

    @Test
    void stepsWaitForTheirMomentAndRunOnce() {
        overlap.atEnd(() -> done.add("threads"));
        overlap.atSwitch(() -> done.add("switch"));
        overlap.atEnd(() -> done.add("services"));
        assertThat(done).isEmpty();

        overlap.switchOver();
        assertThat(done).containsExactly("switch");

        overlap.end();
        overlap.end();
        assertThat(done).containsExactly("switch", "threads", "services");
    }

    @Test
    void aSuccessorThatIsGivenUpNeverServes() {
        overlap.atSwitch(() -> done.add("switch"));

        overlap.end();

        assertThat(done).isEmpty();
    }

    @Test
    void aStepThatThrowsDoesNotKeepTheOthersFromEnding() {
        overlap.atEnd(() -> {
            throw new IllegalStateException("planned");
        });
        overlap.atEnd(() -> done.add("threads"));

        overlap.end();

        assertThat(done).containsExactly("threads");
    }
}
