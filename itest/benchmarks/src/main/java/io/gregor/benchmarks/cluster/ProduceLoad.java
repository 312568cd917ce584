package io.gregor.benchmarks.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.HdrHistogram.Histogram;
import org.apache.kafka.common.record.internal.MemoryRecords;

/** Produces to the clusters in turn, in short windows. Owned by the main thread. */
final class ProduceLoad {
    private static final int PARTITIONS = 6;
    private static final Duration LEAD_IN = Duration.ofMillis(50);

    /** Three copies of this stay below the kernel's threshold for writeback on a machine with 16 GiB. */
    private static final long MAX_WINDOW_BYTES = 256_000_000;

    enum Size {
        SMALL("small"),
        BULK("bulk");

        final String topic;

        Size(String topic) {
            this.topic = topic;
        }
    }

    private record Side(Cluster cluster, List<Cluster.Partition> partitions) {}

    private record Window(Histogram latencies, double seconds, CpuTime cpu) {
        double requests() {
            return (double) latencies.getTotalCount();
        }
    }

    private final Size size;
    private final Options options;
    private final Report report;
    private final MemoryRecords batch;

    ProduceLoad(Size size, Options options, Report report) {
        this.size = size;
        this.options = options;
        this.report = report;
        batch = size == Size.SMALL ? Request.SMALL_BATCH : Request.batch(options.number("--batch-kb"), 1_000);
    }

    void run(List<Cluster> clusters) throws Exception {
        List<Side> sides = new ArrayList<>();
        for (Cluster cluster : clusters) {
            sides.add(new Side(cluster, cluster.onlyTopic(size.topic, Cluster.evenly(PARTITIONS))));
        }
        warmUp(sides);
        for (int connections : options.connections()) {
            measure(sides, connections);
        }
    }

    /** Gives each target the same time, with every number of connections. The bulk load has little code of its own. */
    private void warmUp(List<Side> sides) throws Exception {
        Duration each = Duration.ofSeconds(options.number("--warmup-seconds")).dividedBy(size == Size.SMALL ? 1 : 2);
        long endNs = System.nanoTime() + each.toNanos() * sides.size();
        List<Integer> counts = options.connections();
        for (int pair = 0; System.nanoTime() - endNs < 0; pair++) {
            int connections = counts.get(pair % counts.size());
            StringBuilder line = new StringBuilder(name(connections) + ", warm-up");
            for (Side side : Steps.inTurn(sides, pair)) {
                line.append(summary(side, window(side, connections, Duration.ofSeconds(2))));
            }
            Steps.progress(line.toString());
        }
    }

    private void measure(List<Side> sides, int connections) throws Exception {
        String load = name(connections);
        int pairs = options.number("--pairs");
        ThreadProfile profile = new ThreadProfile();
        for (int pair = 0; pair < pairs; pair++) {
            StringBuilder line = new StringBuilder(load + ", pair " + (pair + 1) + "/" + pairs);
            for (Side side : Steps.inTurn(sides, pair)) {
                Window window = window(side, connections, options.window());
                add(load, side.cluster().target(), window);
                profile.add(side.cluster(), window.cpu(), work(window));
                line.append(summary(side, window));
            }
            Steps.progress(line.toString());
        }
        for (Side side : sides) {
            side.cluster().checkInSync(size.topic);
        }
        if (options.has("--threads")) {
            report.append(profile.markdown(load, unit()));
        }
    }

    private Window window(Side side, int connections, Duration time) throws Exception {
        long maxRequests = MAX_WINDOW_BYTES / batch.sizeInBytes();
        List<Long> pids = side.cluster().pids();
        Window window;
        try (Connections producers = Connections.producing(side.partitions(), connections, batch)) {
            producers.run(LEAD_IN, maxRequests / 10);
            CpuTime before = CpuTime.of(pids);
            long startNs = System.nanoTime();
            Histogram latencies = producers.run(time, maxRequests);
            double seconds = (System.nanoTime() - startNs) / 1e9;
            window = new Window(latencies, seconds, CpuTime.of(pids).since(before));
        }
        if (size == Size.BULK) {
            WrittenPages.discard(side.cluster(), size.topic);
        }
        return window;
    }

    private void add(String load, Target target, Window window) {
        report.add(load, "CPU per " + unit() + ", us", target, window.cpu().micros() / work(window));
        report.add(load, size == Size.SMALL ? "requests/s" : "MB/s", target, work(window) / window.seconds());
        report.add(load, "latency p50, ms", target, window.latencies().getValueAtPercentile(50) / 1e6);
        report.add(load, "latency p99, ms", target, window.latencies().getValueAtPercentile(99) / 1e6);
        report.add(load, Report.JIT_SHARE, target, window.cpu().compilerPercent());
    }

    private String summary(Side side, Window window) {
        return String.format(
                Locale.ROOT,
                "; %s %.0f us/%s, %.0f/s, JIT %.0f%%",
                side.cluster().target(),
                window.cpu().micros() / work(window),
                unit(),
                work(window) / window.seconds(),
                window.cpu().compilerPercent());
    }

    private double work(Window window) {
        return size == Size.SMALL ? window.requests() : window.requests() * batch.sizeInBytes() / 1e6;
    }

    private String unit() {
        return size == Size.SMALL ? "request" : "MB";
    }

    private String name(int connections) {
        return size.topic + " Produce, " + Report.count(connections, "connection");
    }
}
