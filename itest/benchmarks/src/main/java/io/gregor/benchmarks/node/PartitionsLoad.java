package io.gregor.benchmarks.node;

import io.gregor.benchmarks.cluster.Cluster;
import io.gregor.benchmarks.cluster.Options;
import io.gregor.benchmarks.cluster.Report;
import io.gregor.benchmarks.cluster.Shape;
import io.gregor.benchmarks.cluster.Steps;
import io.gregor.benchmarks.cluster.Target;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Creates partitions on a node that has just started, and restarts it with them. The small size for the growth is
 * measured after the first case's partitions are deleted, because in a cold JVM it would look too costly and so hide a
 * growth. Owned by the main thread.
 */
final class PartitionsLoad implements Load {
    private static final Goal CREATION_GOAL = Goal.atMost(0.3);
    private static final Goal FIRST_RECORDS_GOAL = Goal.atMost(0.5);
    private static final Goal RESTART_GOAL = Goal.atMost(0.3);
    private static final Duration PAUSE = Duration.ofSeconds(3);

    private final ManyTopics many;
    private final ManyTopics some;
    private final ManyTopics few;
    private final Map<Cluster, Double> microsOfFew = new HashMap<>();
    private final Set<Cluster> stoppedWithMany = new HashSet<>();

    PartitionsLoad(Options options) {
        int partitions = options.number("--partitions");
        many = new ManyTopics("many", partitions);
        some = new ManyTopics("some", partitions / 5);
        few = new ManyTopics("few", partitions / 10);
    }

    @Override
    public Shape shape() {
        return Shape.FRESH_NODE;
    }

    /** Makes sure that Gregor has written its class archive. */
    @Override
    public void prepare(Cluster cluster) throws Exception {
        if (cluster.target() != Target.KAFKA) {
            StartLoad.startAnew(cluster);
            cluster.node(1).shutDown();
        }
    }

    @Override
    public int maxWarmUps() {
        return 0;
    }

    @Override
    public List<Case> cases() {
        return List.of(
                new Case("first records to " + count(some), "partition", this::writeAtOnce),
                new Case("late first records to " + count(some), "partition", this::writeLater),
                new Case("create " + count(some), "partition", this::createSome),
                new Case("create " + count(many), "partition", this::createMany),
                new Case("restart with " + count(many), "start", this::restart));
    }

    private Sample writeAtOnce(Cluster cluster) throws Exception {
        stoppedWithMany.remove(cluster);
        try (Caller caller = new Caller(cluster.node(1))) {
            StartLoad.startAnew(cluster);
            Machine.settle(List.of(cluster));
            Sample sample = Sample.of(cluster, () -> {
                some.create(caller);
                some.awaitLeaders(caller);
                some.writeToEach(caller);
                return some.partitions();
            });
            return sample.with("from CreateTopics until each has a record, s", sample.seconds(), FIRST_RECORDS_GOAL)
                    .with("CPU until then, s", sample.cpu().micros() / 1e6);
        } finally {
            cluster.stop();
        }
    }

    private Sample writeLater(Cluster cluster) throws Exception {
        stoppedWithMany.remove(cluster);
        try (Caller caller = new Caller(cluster.node(1))) {
            StartLoad.startAnew(cluster);
            create(cluster, some);
            Steps.letPass(PAUSE);
            Machine.settle(List.of(cluster));
            Sample sample = Sample.of(cluster, () -> {
                some.writeToEach(caller);
                return some.partitions();
            });
            return sample.with("the writes alone, s", sample.seconds());
        } finally {
            cluster.stop();
        }
    }

    private Sample createSome(Cluster cluster) throws Exception {
        stoppedWithMany.remove(cluster);
        try (Caller caller = new Caller(cluster.node(1))) {
            StartLoad.startAnew(cluster);
            Sample sample = create(cluster, some);
            some.delete(caller);
            microsOfFew.put(cluster, create(cluster, few).microsPerUnitWithoutCompilers());
            return sample.with("afterwards, CPU for each of " + count(few) + ", us", microsOfFew.get(cluster));
        } finally {
            cluster.stop();
        }
    }

    private Sample createMany(Cluster cluster) throws Exception {
        stoppedWithMany.remove(cluster);
        try {
            StartLoad.startAnew(cluster);
            Sample sample = create(cluster, many);
            long startNs = System.nanoTime();
            cluster.node(1).shutDown();
            stoppedWithMany.add(cluster);
            double micros = sample.microsPerUnitWithoutCompilers();
            sample = sample.with("the clean stop afterwards, s", Steps.secondsSince(startNs))
                    .with("CPU for each, us", micros);
            Double ofFew = microsOfFew.remove(cluster);
            return ofFew == null
                    ? sample
                    : sample.with("growth of the CPU for each, from " + count(few), micros / ofFew, Goal.GROWTH);
        } finally {
            cluster.node(1).kill();
        }
    }

    private static Sample create(Cluster cluster, ManyTopics topics) throws Exception {
        Machine.settle(List.of(cluster));
        double[] responseSeconds = new double[1];
        double[] leadersSeconds = new double[1];
        try (Caller caller = new Caller(cluster.node(1))) {
            Sample sample = Sample.of(cluster, () -> {
                long startNs = System.nanoTime();
                topics.create(caller);
                responseSeconds[0] = Steps.secondsSince(startNs);
                topics.awaitLeaders(caller);
                leadersSeconds[0] = Steps.secondsSince(startNs);
                topics.awaitLogs(caller);
                return topics.partitions();
            });
            return sample.with("until the response, s", responseSeconds[0], Goal.atMost(1))
                    .with("until Metadata shows all leaders, s", leadersSeconds[0], Goal.atMost(0.5))
                    .with("until all answer ListOffsets, s", sample.seconds(), CREATION_GOAL)
                    .with("CPU until then, s", sample.cpu().micros() / 1e6);
        }
    }

    private Sample restart(Cluster cluster) throws Exception {
        if (!stoppedWithMany.contains(cluster)) {
            createMany(cluster);
            Machine.settle(List.of(cluster));
        }
        stoppedWithMany.remove(cluster);
        try {
            return StartLoad.start(cluster.node(1), many::awaitLogs, RESTART_GOAL, RESTART_GOAL, Goal.NONE);
        } finally {
            cluster.stop();
        }
    }

    private static String count(ManyTopics topics) {
        return Report.count(topics.partitions(), "partition");
    }
}
