package io.gregor.benchmarks.node;

import io.gregor.benchmarks.cluster.Cluster;
import io.gregor.benchmarks.cluster.Options;
import io.gregor.benchmarks.cluster.Report;
import io.gregor.benchmarks.cluster.Request;
import io.gregor.benchmarks.cluster.Shape;
import io.gregor.benchmarks.cluster.Steps;
import io.gregor.benchmarks.cluster.Target;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.HdrHistogram.Histogram;

/** Small Produce requests at the same fixed rate for all targets. Owned by the main thread. */
final class LatencyLoad implements Load {
    private static final int CONNECTIONS = 16;
    private static final double SHARE_OF_SUSTAINED = 0.7;
    private static final int WINDOWS = 5;
    private static final Goal GOAL = Goal.atMost(0.5);

    private final Options options;
    private final WarmUp warmUp;
    private final Map<Cluster, List<Request>> requests = new HashMap<>();
    private int perSecond;

    LatencyLoad(Options options, WarmUp warmUp) {
        this.options = options;
        this.warmUp = warmUp;
        perSecond = options.number("--rate");
    }

    @Override
    public Shape shape() {
        return Shape.WARM_NODE;
    }

    /** The last target sets the rate: Kafka, if it takes part. */
    @Override
    public void prepare(Cluster cluster) throws Exception {
        warmUp.with(cluster, List.of(SmallRequest.PRODUCE));
        requests.put(cluster, SmallRequest.PRODUCE.requests(SmallRequest.topic(cluster)));
        List<Target> targets = options.targets();
        if (perSecond == 0 && cluster.target() == targets.get(targets.size() - 1)) {
            double[] rates = new double[3];
            for (int i = 0; i < rates.length; i++) {
                Machine.settle(Cluster.of(shape(), options));
                rates[i] = SmallLoad.window(cluster, requests.get(cluster), CONNECTIONS)
                        .unitsPerSecond();
            }
            Steps.progress(cluster.target() + ": sustains " + Report.median(rates) + " requests/s");
            perSecond = (int) Math.ceil(SHARE_OF_SUSTAINED * Report.quantile(rates, 0.5));
        }
    }

    @Override
    public int maxWarmUps() {
        return 2;
    }

    @Override
    public boolean isSteady() {
        return true;
    }

    @Override
    public List<Case> cases() {
        return List.of(new Case(
                SmallRequest.PRODUCE + (options.has("--rate") ? " at a fixed rate" : " at 70 % load"),
                "request",
                this::measure));
    }

    private Sample measure(Cluster cluster) throws Exception {
        if (perSecond == 0) {
            throw new IllegalStateException("the target that sets the rate has failed; pass --rate");
        }
        int count = (int) Math.min(Integer.MAX_VALUE, 1 + options.window().toMillis() * WINDOWS * perSecond / 1_000);
        Histogram latencies = new Histogram(3);
        Sample sample;
        // Empties the young generation, so that the client does not pause within the window.
        System.gc();
        try (OpenLoop loop = new OpenLoop(requests.get(cluster), CONNECTIONS)) {
            sample = Sample.of(cluster, () -> {
                latencies.add(loop.run(perSecond, count));
                return count;
            });
        }
        return sample.with("requests/s", sample.unitsPerSecond())
                .with("latency p50, ms", latencies.getValueAtPercentile(50) / 1e6)
                .with("latency p99, ms", latencies.getValueAtPercentile(99) / 1e6, GOAL)
                .with("latency p99.9, ms", latencies.getValueAtPercentile(99.9) / 1e6, GOAL)
                .with("CPU per request, us", sample.microsPerUnit());
    }
}
