package io.gregor.itest.faults.clock;

import io.gregor.itest.faults.Fault;
import io.gregor.itest.faults.Fault.Effect;
import io.gregor.itest.faults.Node;
import io.gregor.itest.faults.Part;
import io.gregor.itest.faults.Testbed;
import io.gregor.itest.faults.hosts.Victims;
import io.gregor.testkit.Commands;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Immutable. Gives each node's process a wall clock that is off by the number of seconds in a file. */
public final class Clocks implements Part {
    /** Kafka's Raft timers stand still after a jump back until the clock has caught up, and healing may take a minute. */
    private static final int MAX_JUMP_SECONDS = 30;

    private static final String OFFSET_FILE = "clock-offset";

    @Override
    public List<Fault> faults() {
        return List.of(new Fault("clock-jump", Clocks::jump));
    }

    /** The loader only warns of a missing library, so this checks that a clock does move. */
    @Override
    public void open(Testbed testbed) {
        // The library leaves files there that are named by the pid. The mount is private to the run.
        Commands.sh("mount -n -t tmpfs faults /dev/shm");
        Path directory = Path.of("/run");
        setOffset(directory, 7200);
        ProcessBuilder check =
                new ProcessBuilder("sh", "-c", "test $(date +%s) -gt " + (System.currentTimeMillis() / 1000 + 3600));
        check.environment().putAll(variables(directory));
        try {
            Commands.run(check);
        } catch (IllegalStateException unmoved) {
            throw new IllegalStateException(
                    "a clock cannot be moved; install libfaketime, or use --faults -clock-jump", unmoved);
        }
    }

    @Override
    public void prepare(Node node) {
        setOffset(node.home(), 0);
    }

    @Override
    public void environment(Node node, Map<String, String> environment) {
        environment.putAll(variables(node.home()));
    }

    private static Map<String, String> variables(Path directory) {
        return Map.of(
                // The loader replaces $LIB with the directory of this architecture.
                "LD_PRELOAD", "/usr/$LIB/faketime/libfaketimeMT.so.1",
                "FAKETIME_TIMESTAMP_FILE", directory.resolve(OFFSET_FILE).toString(),
                "FAKETIME_CACHE_DURATION", "1",
                "FAKETIME_DONT_FAKE_MONOTONIC", "1",
                // Otherwise the JVM's timed waits return at once, and its threads spin.
                "FAKETIME_FORCE_MONOTONIC_FIX", "0",
                "NO_FAKE_STAT", "1");
    }

    private static Effect jump(Testbed testbed, Random random) {
        Node node = Victims.one(testbed, random);
        int seconds = random.nextInt(2, MAX_JUMP_SECONDS + 1);
        boolean isAhead = random.nextBoolean();
        setOffset(node.home(), isAhead ? seconds : -seconds);
        return new Effect(
                node + ", " + seconds + (isAhead ? " s ahead" : " s behind"), () -> setOffset(node.home(), 0));
    }

    private static void setOffset(Path directory, int seconds) {
        try {
            Path next = Files.writeString(
                    directory.resolve(OFFSET_FILE + ".tmp"), (seconds < 0 ? "" : "+") + seconds + "\n");
            Files.move(next, directory.resolve(OFFSET_FILE), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
    }
}
