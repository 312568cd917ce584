package io.gregor.itest.faults.run;

import io.gregor.itest.GregorProcess;
import io.gregor.itest.faults.hosts.Hosts;
import io.gregor.testkit.Program;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** Immutable. The options that {@code itest/faults/run} has checked and passes as system properties. */
record Options(
        Hosts.Plan plan,
        Duration length,
        int recordsPerSecond,
        String faults,
        String changes,
        int updates,
        Optional<Path> updateTo,
        String command) {
    static Options read() {
        Program program = value("kafka").isEmpty()
                ? Program.gregor(GregorProcess.DISTRIBUTION)
                : Program.kafka(Path.of(value("kafka")));
        return new Options(
                new Hosts.Plan(program, number("nodes"), number("seed"), Path.of(value("directory"))),
                Duration.ofMinutes(number("minutes")),
                number("rate"),
                value("faults"),
                value("changes"),
                number("updates"),
                Optional.of(value("update_to")).filter(path -> !path.isEmpty()).map(Path::of),
                value("command"));
    }

    private static String value(String name) {
        return System.getProperty("gregor.faults." + name);
    }

    private static int number(String name) {
        return Integer.parseInt(value(name));
    }
}
