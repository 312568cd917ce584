package io.gregor.benchmarks.node;

import io.gregor.benchmarks.cluster.Cluster;
import io.gregor.benchmarks.cluster.CpuTime;
import io.gregor.benchmarks.cluster.Failover;
import io.gregor.benchmarks.cluster.Shape;
import java.util.List;

/** Kills a partition's leader in each run, and measures the time until a write is acknowledged again. Immutable. */
record FailoverLoad() implements Load {
    @Override
    public Shape shape() {
        return Shape.THREE_NODES;
    }

    /** Each kill has a topic of its own. */
    @Override
    public void prepare(Cluster cluster) {}

    @Override
    public int maxWarmUps() {
        return 0;
    }

    @Override
    public List<Case> cases() {
        return List.of(
                new Case("kill -9 of a leader", "kill", cluster -> kill(cluster, false)),
                new Case("kill -9 of a leader that is the active controller", "kill", cluster -> kill(cluster, true)));
    }

    private static Sample kill(Cluster cluster, boolean isController) throws Exception {
        try {
            Failover failover = Failover.measure(cluster, isController);
            return new Sample(CpuTime.NONE, failover.totalMs() / 1e3, 1, List.of())
                    .with("until the first acknowledged write, ms", (double) failover.totalMs())
                    .with("of that, after the controller has fenced it, ms", (double) failover.afterFencingMs());
        } finally {
            Failover.restart(cluster);
        }
    }
}
