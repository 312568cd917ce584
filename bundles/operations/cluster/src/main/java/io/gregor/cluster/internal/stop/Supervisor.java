package io.gregor.cluster.internal.stop;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Tells whether anything would start this process again. Immutable. */
public final class Supervisor {
    private Supervisor() {}

    /** Why nothing would. A supervisor that names its pid must still be an ancestor, since pids are used again. */
    public static Optional<String> doubt(Map<String, String> environment) {
        if (!Boolean.parseBoolean(environment.get("GREGOR_SUPERVISED"))) {
            return Optional.of("it has no supervisor, so you must start it when it has ended");
        }
        return Optional.ofNullable(environment.get("GREGOR_SUPERVISOR_PID"))
                .filter(pid -> ancestors().noneMatch(pid::equals))
                .map(pid -> "its supervisor with pid=" + pid + " is gone, so you must start it when it has ended");
    }

    private static Stream<String> ancestors() {
        return Stream.iterate(
                        ProcessHandle.current().parent(),
                        Optional::isPresent,
                        one -> one.flatMap(ProcessHandle::parent))
                .map(one -> Long.toString(one.orElseThrow().pid()));
    }
}
