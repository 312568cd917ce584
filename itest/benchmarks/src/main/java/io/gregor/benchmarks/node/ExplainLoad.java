package io.gregor.benchmarks.node;

import io.gregor.benchmarks.cluster.Cluster;
import io.gregor.benchmarks.cluster.Connections;
import io.gregor.benchmarks.cluster.Options;
import io.gregor.benchmarks.cluster.Request;
import io.gregor.benchmarks.cluster.Shape;
import io.gregor.benchmarks.cluster.Steps;
import io.gregor.benchmarks.cluster.Target;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/** What {@code client:explain} adds to a small Produce. Both windows of a pair use one node. Owned by the main thread. */
final class ExplainLoad implements Load {
    private static final int CONNECTIONS = 16;

    /** The shell's client starts within this time, which is not measured. */
    private static final Duration LEAD = Duration.ofSeconds(2);

    private final Options options;
    private List<Cluster.Partition> partitions = List.of();

    ExplainLoad(Options options) {
        this.options = options;
    }

    @Override
    public Shape shape() {
        return Shape.FRESH_NODE;
    }

    @Override
    public boolean runsOn(Target target) {
        return target == Target.GREGOR;
    }

    @Override
    public void prepare(Cluster cluster) throws Exception {
        StartLoad.startAnew(cluster);
        partitions = SmallRequest.topic(cluster);
    }

    @Override
    public int maxWarmUps() {
        return 8;
    }

    @Override
    public List<Case> cases() {
        return List.of(
                produce("this client", "User:ANONYMOUS", "Produce"), produce("another client", "other", "cannot tell"));
    }

    private Case produce(String title, String name, String expected) {
        AtomicInteger turns = new AtomicInteger();
        String command = "client:explain " + name + " --for "
                + options.window().plus(LEAD).toMillis() + "ms";
        return new Case("small Produce, " + title + " is watched", "request", cluster -> {
            Map<Boolean, Sample> samples = new HashMap<>();
            for (boolean isOn : Steps.inTurn(List.of(false, true), turns.getAndIncrement())) {
                CompletableFuture<String> output = CompletableFuture.supplyAsync(
                        () -> isOn ? cluster.node(1).shell(command) : "");
                samples.put(isOn, window(cluster));
                if (isOn && !output.join().contains(expected)) {
                    throw new IllegalStateException("the watch has not seen what it should: " + output.join());
                }
            }
            double without = samples.get(false).microsPerUnit();
            Sample with = samples.get(true);
            return with.with("no watch: CPU per request, us", without)
                    .with("watch / no watch", with.microsPerUnit() / without, new Goal(Goal.Kind.FIGURE_AT_MOST, 1.1));
        });
    }

    private Sample window(Cluster cluster) throws Exception {
        try (Connections connections =
                new Connections(Request.produce(partitions, Request.ACKS_ALL, Request.SMALL_BATCH), CONNECTIONS)) {
            connections.run(LEAD, Long.MAX_VALUE);
            return Sample.of(
                    cluster,
                    () -> connections.run(options.window(), Long.MAX_VALUE).getTotalCount());
        }
    }
}
