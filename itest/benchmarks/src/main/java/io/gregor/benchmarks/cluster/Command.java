package io.gregor.benchmarks.cluster;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;

/** What the program does around its loads. Shared: any thread. */
public final class Command {
    private static volatile boolean isExiting;

    private Command() {}

    /** Runs the program and returns its exit status: 2 for a mistake in the arguments, 1 for another failure. */
    public static int run(Callable<Boolean> program) {
        try {
            if (!Files.exists(Path.of("/proc/self/schedstat"))) {
                throw new IllegalStateException("file=/proc/self/schedstat is missing; run the benchmark on Linux");
            }
            return program.call() ? 0 : 1;
        } catch (IllegalArgumentException e) {
            System.err.println("node: " + e.getMessage() + "; see itest/benchmarks/node --help");
            return 2;
        } catch (Exception e) {
            System.err.println("node: " + reason(e));
            return 1;
        }
    }

    public static String reason(Exception fault) {
        return fault instanceof IllegalStateException && fault.getMessage() != null
                ? fault.getMessage()
                : fault.toString();
    }

    public static void stopAtExit(List<Cluster> clusters) {
        Runnable stop = () -> {
            isExiting = true;
            clusters.forEach(Cluster::stop);
        };
        Runtime.getRuntime().addShutdownHook(new Thread(stop, "stop-nodes"));
    }

    /** After Ctrl-C the main thread goes on for a while, and a node that it started then would be left running. */
    static void checkNotExiting() {
        if (isExiting) {
            throw new IllegalStateException("interrupted");
        }
    }
}
