package io.gregor.itest.faults.hosts;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.stream.Collectors;

/** Immutable. Runs the programs of the operating system. */
public final class Commands {
    private Commands() {}

    /** Runs lines of {@code sh}, and throws with their output if one fails. */
    public static void run(String format, Object... arguments) {
        run(new ProcessBuilder("sh", "-ec", format.formatted(arguments)));
    }

    public static void run(ProcessBuilder command) {
        Process process = start(command.redirectErrorStream(true));
        String output = process.inputReader().lines().collect(Collectors.joining("\n"));
        if (process.onExit().join().exitValue() != 0) {
            throw new IllegalStateException(command.command() + " failed: " + output);
        }
    }

    static Process start(ProcessBuilder command) {
        try {
            return command.start();
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
    }
}
