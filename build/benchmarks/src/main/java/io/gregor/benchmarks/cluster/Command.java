package io.gregor.benchmarks.cluster;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;

/** What both programs do around their loads. Owned by the main thread. */
final class Command {
    private Command() {}

    /** Runs the program and returns its exit status: 2 for a mistake in the arguments, 1 for another failure. */
    static int run(String script, Callable<Boolean> program) {
        try {
            if (!Files.exists(Path.of("/proc/self/schedstat"))) {
                throw new IllegalStateException("file=/proc/self/schedstat is missing; run the benchmark on Linux");
            }
            return program.call() ? 0 : 1;
        } catch (IllegalArgumentException e) {
            System.err.println(script + ": " + e.getMessage() + "; see build/benchmarks/" + script + " --help");
            return 2;
        } catch (Exception e) {
            System.err.println(script + ": " + reason(e));
            return 1;
        }
    }

    static String reason(Exception fault) {
        return fault instanceof IllegalStateException && fault.getMessage() != null ? fault.getMessage() : fault.toString();
    }

    static void stopAtExit(List<Cluster> clusters) {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> clusters.forEach(Cluster::stop), "stop-nodes"));
    }
}
