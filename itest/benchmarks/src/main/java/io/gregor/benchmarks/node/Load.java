package io.gregor.benchmarks.node;

import io.gregor.benchmarks.cluster.Cluster;
import io.gregor.benchmarks.cluster.Shape;
import io.gregor.benchmarks.cluster.Target;
import java.util.List;

/** A group of cases that share their nodes and one table. {@link Runs} calls it on the main thread. */
interface Load {
    /** The partitions of the topics that take traffic. */
    int PARTITIONS = 6;

    interface Measurement {
        Sample take(Cluster cluster) throws Exception;
    }

    /** @param unit what the work of its samples counts */
    record Case(String name, String unit, Measurement measurement) {}

    Shape shape();

    default boolean runsOn(Target target) {
        return true;
    }

    /** Asked after {@link #prepare}, which may find that a baseline lacks what a case needs. */
    default boolean runsOn(Target target, Case each) {
        return true;
    }

    /** Called once for each target, before the cases. The nodes run, except a {@link Shape#FRESH_NODE}. */
    void prepare(Cluster cluster) throws Exception;

    List<Case> cases();

    /** How often the cases may be run and discarded while the node's JIT compilers are busy with them. */
    int maxWarmUps();

    /** Whether the compilers come to rest in the warm-up, so that a window in which they are busy is worth repeating. */
    default boolean isSteady() {
        return false;
    }
}
