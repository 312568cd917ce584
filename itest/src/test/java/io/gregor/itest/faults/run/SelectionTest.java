package io.gregor.itest.faults.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.itest.faults.Fault;
import io.gregor.itest.faults.Part;
import io.gregor.itest.faults.changes.Changes;
import io.gregor.itest.faults.hosts.NetworkFaults;
import io.gregor.itest.faults.hosts.ProcessFaults;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SelectionTest {
    private final Part processes = new ProcessFaults();

    @Test
    void usesOnlyThePartsOfTheChosenFaults() {
        Selection selection = select("pause,kill");

        assertThat(selection.parts()).containsExactly(processes);
        assertThat(selection.faults()).map(Fault::name).containsExactly("kill", "pause");
    }

    @Test
    void leavesOutANameAfterAMinus() {
        assertThat(select("all,-kill").faults())
                .map(Fault::name)
                .contains("kill-all", "delay")
                .doesNotContain("kill");
    }

    @Test
    void refusesAnUnknownName() {
        assertThatThrownBy(() -> select("kil"))
                .hasMessageStartingWith("--faults=kil is unknown; choose from all, none, kill, ");
    }

    @Test
    void makesUpdatesOnlyIfTheyAreNamed() {
        List<Part> parts = List.of(new Changes(0, Optional.empty()));

        assertThat(Selection.of(parts, "none", "all", false).changes())
                .map(Fault::name)
                .contains("threads")
                .doesNotContain("update");
        assertThat(Selection.of(parts, "none", "all,update", false).changes())
                .map(Fault::name)
                .contains("threads", "update");
    }

    private Selection select(String faults) {
        return Selection.of(List.of(processes, new NetworkFaults()), faults, "none", false);
    }
}
