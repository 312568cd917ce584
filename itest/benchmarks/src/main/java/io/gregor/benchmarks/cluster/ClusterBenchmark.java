package io.gregor.benchmarks.cluster;

import java.util.List;
import java.util.Map;
import java.util.Set;

/** The program behind {@code itest/benchmarks/cluster}. Runs on the main thread. */
public final class ClusterBenchmark {
    static final Options.Syntax SYNTAX = new Options.Syntax(
            List.of("failover", "small", "bulk", "idle"),
            Set.of(),
            Map.of(
                    "--pairs", new Options.Range(10, 1, 1_000),
                    "--window-ms", new Options.Range(1_000, 10, 600_000),
                    "--warmup-seconds", new Options.Range(60, 0, 3_600),
                    "--batch-kb", new Options.Range(128, 1, 1_000),
                    "--kills", new Options.Range(4, 1, 1_000),
                    "--partitions", new Options.Range(1_000, 1, 10_000),
                    "--settle-seconds", new Options.Range(40, 0, 3_600),
                    "--idle-seconds", new Options.Range(60, 1, 3_600),
                    "--port", new Options.Range(14_000, 1_024, 65_000)));

    private ClusterBenchmark() {}

    public static void main(String[] arguments) {
        Report report = new Report();
        int status = Command.run("cluster", () -> {
            run(new Options(SYNTAX, arguments), report);
            return true;
        });
        System.out.print(report.markdown());
        System.exit(status);
    }

    private static void run(Options options, Report report) throws Exception {
        List<Cluster> clusters = Cluster.of(Shape.THREE_NODES, options);
        if (options.has("--stop")) {
            clusters.forEach(Cluster::stop);
            return;
        }
        for (Cluster cluster : clusters) {
            cluster.checkBeforeStart();
        }
        if (!options.has("--keep")) {
            Command.stopAtExit(clusters);
        }
        Steps.atOnce(clusters, Cluster::startOrAttach);
        for (String load : options.loads()) {
            switch (load) {
                case "failover" -> new FailoverLoad(options, report).run(clusters);
                case "small" -> new ProduceLoad(ProduceLoad.Size.SMALL, options, report).run(clusters);
                case "bulk" -> new ProduceLoad(ProduceLoad.Size.BULK, options, report).run(clusters);
                default -> new IdleLoad(options, report).run(clusters);
            }
        }
        Steps.progress(options.has("--keep") ? "done; the nodes run until itest/benchmarks/cluster --stop" : "done");
    }
}
