package io.gregor.cluster.internal.stop;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SupervisorTest {
    @Test
    void supervisorWithoutAPidIsBelieved() {
        assertThat(Supervisor.doubt(Map.of("GREGOR_SUPERVISED", "true"))).isEmpty();
        assertThat(Supervisor.doubt(Map.of())).get().asString().contains("no supervisor");
    }

    @Test
    void supervisorWithAPidMustBeAnAncestor() {
        assertThat(doubt(ProcessHandle.current().parent().orElseThrow())).isEmpty();
        assertThat(doubt(ProcessHandle.current())).get().asString().contains("is gone");
    }

    private static Optional<String> doubt(ProcessHandle supervisor) {
        return Supervisor.doubt(
                Map.of("GREGOR_SUPERVISED", "true", "GREGOR_SUPERVISOR_PID", Long.toString(supervisor.pid())));
    }
}
