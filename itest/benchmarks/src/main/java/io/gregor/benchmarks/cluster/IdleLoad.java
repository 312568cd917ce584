package io.gregor.benchmarks.cluster;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** Measures clusters with many partitions and no client, all at the same time. Immutable. */
record IdleLoad(Options options, Report report) {
    void run(List<Cluster> clusters) throws Exception {
        int partitions = options.number("--partitions");
        String topic = "idle-" + partitions;
        String load = String.format(Locale.ROOT, "idle, %,d partitions", partitions);
        Steps.progress(load + ": creating them and writing to each");
        Steps.atOnce(clusters, cluster -> cluster.onlyTopic(topic, Cluster.evenly(partitions)));
        Steps.progress(load + ": settling for " + options.number("--settle-seconds") + " s");
        Steps.letPass(Duration.ofSeconds(options.number("--settle-seconds")));
        Steps.progress(load + ": measuring for " + options.number("--idle-seconds") + " s");
        ThreadProfile profile = new ThreadProfile();
        Steps.atOnce(clusters, cluster -> measure(load, cluster, profile));
        Steps.atOnce(clusters, cluster -> cluster.checkInSync(topic));
        if (options.has("--threads")) {
            report.append(profile.markdown(load, "second"));
        }
    }

    /** Takes one long window: a median of short ones would leave out checkpoints and collections. */
    private void measure(String load, Cluster cluster, ThreadProfile profile) throws IOException {
        long startNs = System.nanoTime();
        CpuTime before = CpuTime.of(cluster.pids());
        Steps.letPass(Duration.ofSeconds(options.number("--idle-seconds")));
        double seconds = (System.nanoTime() - startNs) / 1e9;
        CpuTime used = CpuTime.of(cluster.pids()).since(before);
        report.add(load, "CPU per second, ms", cluster.target(), used.micros() / 1_000 / seconds);
        report.add(load, Report.JIT_SHARE, cluster.target(), used.compilerPercent());
        profile.add(cluster, used, seconds);
    }
}
