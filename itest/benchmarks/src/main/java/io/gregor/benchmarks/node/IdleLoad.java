package io.gregor.benchmarks.node;

import io.gregor.benchmarks.cluster.Cluster;
import io.gregor.benchmarks.cluster.Options;
import io.gregor.benchmarks.cluster.Shape;
import io.gregor.benchmarks.cluster.Steps;
import java.time.Duration;
import java.util.List;

/** Measures the CPU time of three nodes that have many partitions and no client. Immutable. */
record IdleLoad(Options options) implements Load {
    @Override
    public Shape shape() {
        return Shape.THREE_NODES;
    }

    @Override
    public void prepare(Cluster cluster) throws Exception {
        Steps.progress(cluster.target() + ": creating topic=" + topic() + " and writing to each partition");
        cluster.onlyTopic(topic(), Cluster.evenly(options.number("--idle-partitions")));
        Steps.progress(cluster.target() + ": settling for " + options.number("--settle-seconds") + " s");
        Steps.letPass(Duration.ofSeconds(options.number("--settle-seconds")));
    }

    @Override
    public int maxWarmUps() {
        return 0;
    }

    @Override
    public List<Case> cases() {
        return List.of(new Case("three nodes without a client", "second", this::measure));
    }

    /** Takes one long window: a median of short ones would leave out checkpoints and collections. */
    private Sample measure(Cluster cluster) throws Exception {
        int seconds = options.number("--idle-seconds");
        Sample sample = Sample.of(cluster, () -> {
            Steps.letPass(Duration.ofSeconds(seconds));
            return seconds;
        });
        cluster.checkInSync(topic());
        return sample.with("CPU per second, ms", sample.microsPerUnit() / 1_000)
                .with("the same without the JIT compilers", sample.microsPerUnitWithoutCompilers() / 1_000);
    }

    private String topic() {
        return "idle-" + options.number("--idle-partitions");
    }
}
