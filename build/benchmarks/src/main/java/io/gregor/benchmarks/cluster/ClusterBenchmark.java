package io.gregor.benchmarks.cluster;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** The program behind {@code build/benchmarks/cluster}. Runs on the main thread. */
public final class ClusterBenchmark {
    private ClusterBenchmark() {}

    public static void main(String[] arguments) {
        Report report = new Report();
        int status = 0;
        try {
            run(new Options(arguments), report);
        } catch (IllegalArgumentException e) {
            System.err.println("cluster: " + e.getMessage() + "; see build/benchmarks/cluster --help");
            status = 2;
        } catch (Exception e) {
            System.err.println("cluster: " + (e instanceof IllegalStateException ? e.getMessage() : e));
            status = 1;
        }
        System.out.print(report.markdown());
        System.exit(status);
    }

    private static void run(Options options, Report report) throws Exception {
        if (!Files.exists(Path.of("/proc/self/schedstat"))) {
            throw new IllegalStateException("file=/proc/self/schedstat is missing; run the benchmark on Linux");
        }
        List<Cluster> clusters = options.chosen("--targets").stream()
                .map(name -> new Cluster(Target.valueOf(name.toUpperCase(Locale.ROOT)), options))
                .toList();
        if (options.has("--stop")) {
            clusters.forEach(Cluster::stop);
            return;
        }
        for (Cluster cluster : clusters) {
            cluster.checkBeforeStart();
        }
        if (!options.has("--keep")) {
            Runtime.getRuntime().addShutdownHook(new Thread(() -> clusters.forEach(Cluster::stop), "stop-nodes"));
        }
        Steps.atOnce(clusters, Cluster::startOrAttach);
        for (String load : options.chosen("--loads")) {
            switch (load) {
                case "failover" -> new FailoverLoad(options, report).run(clusters);
                case "small" -> new ProduceLoad(ProduceLoad.Size.SMALL, options, report).run(clusters);
                case "bulk" -> new ProduceLoad(ProduceLoad.Size.BULK, options, report).run(clusters);
                default -> new IdleLoad(options, report).run(clusters);
            }
        }
        Steps.progress(options.has("--keep") ? "done; the nodes run until build/benchmarks/cluster --stop" : "done");
    }
}
