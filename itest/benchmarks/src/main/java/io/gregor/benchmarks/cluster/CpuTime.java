package io.gregor.benchmarks.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The user and system time of some processes. Immutable.
 *
 * @param threadsNs the exact time of each live thread
 * @param processesNs the time of the processes, which includes ended threads but counts in ticks
 */
public record CpuTime(Map<Task, Long> threadsNs, long processesNs) {
    /** User and system time of three processes are each rounded down to a tick of 10 ms. */
    private static final long ROUNDING_NS = 60_000_000;

    /** The reading of a process before its start. */
    public static final CpuTime NONE = new CpuTime(Map.of(), 0);

    private static final Task ENDED = new Task(0, "(ended threads)");

    /** A thread, with the 15 characters of its name that Linux keeps. */
    record Task(long id, String name) {}

    public static CpuTime of(List<Long> pids) throws IOException {
        Map<Task, Long> threadsNs = new HashMap<>();
        long processesNs = 0;
        for (long pid : pids) {
            processesNs += ProcessHandle.of(pid)
                    .flatMap(process -> process.info().totalCpuDuration())
                    .orElseThrow()
                    .toNanos();
            try (Stream<Path> tasks = Files.list(Path.of("/proc/" + pid, "task"))) {
                tasks.forEach(task -> read(task, threadsNs));
            }
        }
        return new CpuTime(threadsNs, processesNs);
    }

    private static void read(Path task, Map<Task, Long> threadsNs) {
        try {
            String name = Files.readString(task.resolve("comm")).strip();
            threadsNs.put(new Task(Long.parseLong(task.getFileName().toString()), name), runNs(task));
        } catch (IOException ended) {
            // The time of a thread that has just ended stays in the time of its process.
        }
    }

    static long runNs(Path task) throws IOException {
        String line = Files.readString(task.resolve("schedstat"));
        return Long.parseLong(line.substring(0, line.indexOf(' ')));
    }

    /** The time used since an earlier reading. Ended threads count if they used more than rounding can explain. */
    public CpuTime since(CpuTime earlier) {
        Map<Long, Long> earlierNs = new HashMap<>();
        earlier.threadsNs.forEach((task, ns) -> earlierNs.put(task.id(), ns));
        Map<Task, Long> usedNs = new HashMap<>();
        threadsNs.forEach((task, ns) -> usedNs.put(task, ns - earlierNs.getOrDefault(task.id(), 0L)));
        long totalNs = processesNs - earlier.processesNs;
        long missingNs = totalNs - sum(usedNs);
        if (missingNs > ROUNDING_NS) {
            usedNs.put(ENDED, missingNs);
        }
        return new CpuTime(usedNs, totalNs);
    }

    public double micros() {
        return sum(threadsNs) / 1e3;
    }

    public double microsWithoutCompilers() {
        return micros() * (1 - compilerPercent() / 100);
    }

    public double compilerPercent() {
        Map<Task, Long> compilers = new HashMap<>(threadsNs);
        compilers.keySet().removeIf(task -> !task.name().contains(" CompilerThre"));
        return 100.0 * sum(compilers) / Math.max(1, sum(threadsNs));
    }

    private static long sum(Map<Task, Long> times) {
        return times.values().stream().mapToLong(Long::longValue).sum();
    }
}
