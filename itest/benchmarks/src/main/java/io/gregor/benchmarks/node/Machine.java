package io.gregor.benchmarks.node;

import io.gregor.benchmarks.cluster.Cluster;
import io.gregor.benchmarks.cluster.CpuTime;
import io.gregor.benchmarks.cluster.Steps;
import io.gregor.testkit.Commands;
import io.gregor.testkit.ProcessStat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * What the rest of the machine does to a measurement. An instance is a reading of its CPU time. Immutable.
 *
 * @param othersSeconds the time of all but this process and the nodes; it includes the kernel's own threads
 * @param stolenSeconds the time that the host has given to other virtual machines
 */
record Machine(long nowNs, double othersSeconds, double stolenSeconds) {
    private static final Duration PROBE = Duration.ofMillis(50);
    private static final int MAX_PROBES = 40;
    private static final double QUIET_CORES = 0.3;

    static Machine read(List<Cluster> clusters) throws IOException {
        long nowNs = System.nanoTime();
        // user, nice, system, idle, iowait, irq, softirq, steal
        double[] seconds = Stream.of(
                        Files.readAllLines(Path.of("/proc/stat")).get(0).split(" +", -1))
                .skip(1)
                .mapToDouble(ticks -> Long.parseLong(ticks) / ProcessStat.TICKS_PER_SECOND)
                .toArray();
        double others = seconds[0] + seconds[1] + seconds[2] + seconds[5] + seconds[6];
        others -= ProcessStat.of(ProcessHandle.current().pid()).cpuSeconds();
        for (long pid : runningPids(clusters)) {
            others -= ProcessStat.of(pid).cpuSeconds();
        }
        return new Machine(nowNs, others, seconds[7]);
    }

    String disturbanceSince(Machine earlier) {
        double seconds = (nowNs - earlier.nowNs) / 1e9;
        return String.format(
                Locale.ROOT,
                "other processes used %.2f cores, and the host withheld %.2f",
                Math.max(0, othersSeconds - earlier.othersSeconds) / seconds,
                (stolenSeconds - earlier.stolenSeconds) / seconds);
    }

    /** Writes the dirty pages, and gives the nodes up to two seconds to finish what earlier work has left to them. */
    static void settle(List<Cluster> clusters) throws IOException, InterruptedException {
        Commands.run(
                List.of("sync", "-f", clusters.get(0).options().path("--dir").toString()));
        List<Long> pids = runningPids(clusters);
        for (int probe = 0; probe < MAX_PROBES; probe++) {
            CpuTime before = CpuTime.of(pids);
            long startNs = System.nanoTime();
            Steps.letPass(PROBE);
            if (CpuTime.of(pids).since(before).micros() / 1e6 < QUIET_CORES * Steps.secondsSince(startNs)) {
                return;
            }
        }
    }

    private static List<Long> runningPids(List<Cluster> clusters) {
        return clusters.stream()
                .flatMap(cluster -> cluster.runningPids().stream())
                .toList();
    }
}
