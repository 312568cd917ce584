package io.gregor.itest;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import io.gregor.testkit.NodeProcess;
import io.gregor.testkit.ProcessStat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Notes what each integration test class costs, for the summary of {@code .ci/run}: its seconds, the CPU seconds of the
 * test JVM and its processes, and its starts of nodes. JUnit finds this extension as a service. Immutable.
 */
public final class ClassTimes implements BeforeAllCallback, AfterAllCallback {
    private static final Path FILE = Path.of("target", "class-times.tsv");
    private static final ExtensionContext.Namespace OWN = ExtensionContext.Namespace.create(ClassTimes.class);

    private record Reading(long nowNs, double cpuSeconds, int starts) {
        static Reading take() {
            ProcessHandle jvm = ProcessHandle.current();
            double cpuSeconds = Stream.concat(Stream.of(jvm), jvm.descendants())
                    .mapToDouble(ClassTimes::cpuSecondsOf)
                    .sum();
            return new Reading(System.nanoTime(), cpuSeconds, NodeProcess.starts());
        }
    }

    /** Returns 0 for a process that has just ended, whose time its parent has now, and on a system without /proc. */
    private static double cpuSecondsOf(ProcessHandle process) {
        try {
            return ProcessStat.of(process.pid()).cpuSeconds();
        } catch (IOException gone) {
            return 0;
        }
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        context.getStore(OWN).put(Reading.class, Reading.take());
    }

    @Override
    public void afterAll(ExtensionContext context) throws IOException {
        Reading before = context.getStore(OWN).get(Reading.class, Reading.class);
        Reading after = Reading.take();
        String line = String.format(
                Locale.ROOT,
                "%s\t%.1f\t%.1f\t%d%n",
                context.getRequiredTestClass().getName().replaceAll(".*\\.", ""),
                (after.nowNs() - before.nowNs()) / 1e9,
                after.cpuSeconds() - before.cpuSeconds(),
                after.starts() - before.starts());
        Files.writeString(FILE, line, CREATE, APPEND);
    }
}
