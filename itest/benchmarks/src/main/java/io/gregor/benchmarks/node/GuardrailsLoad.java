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
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.protocol.Errors;

/**
 * What six guard rails add to a small Produce. Both windows of a pair use one node. The plugin's filter is switched off
 * instead of the plugin, so that its compiled code stays. Owned by the main thread.
 */
final class GuardrailsLoad implements Load {
    private static final String FILTER = "io.gregor.guardrails.GuardrailFilter";
    private static final int WARM_UP_TURNS = 6;
    private static final int WARM_UP_REQUESTS = 50_000;
    private static final Duration LONGEST_TURN = Duration.ofMinutes(1);

    private final Options options;
    private List<Cluster.Partition> partitions = List.of();

    GuardrailsLoad(Options options) {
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
        cluster.node(1).shell("plugin:enable guardrails");
        cluster.node(1).shell("guardrail:observe");
        cluster.node(1).shell("guardrail:set acks-all --mode refuse");
        // Both paths take turns, so that neither is cold and neither throws away the other's compiled code.
        for (int turn = 0; turn < WARM_UP_TURNS; turn++) {
            Steps.progress("warm-up, turn " + (turn + 1) + "/" + WARM_UP_TURNS);
            switchFilter(cluster, turn % 2 == 0);
            try (Connections connections = producing(16)) {
                connections.run(LONGEST_TURN, WarmUp.scaled(options, WARM_UP_REQUESTS));
            }
        }
    }

    @Override
    public int maxWarmUps() {
        return 8;
    }

    @Override
    public List<Case> cases() {
        return List.of(produce("one connection", 1), produce("16 connections", 16));
    }

    private Case produce(String name, int connections) {
        AtomicInteger turns = new AtomicInteger();
        return new Case("small Produce, " + name, "request", cluster -> {
            Map<Boolean, Sample> samples = new HashMap<>();
            for (boolean isOn : Steps.inTurn(List.of(false, true), turns.getAndIncrement())) {
                switchFilter(cluster, isOn);
                samples.put(isOn, window(cluster, connections));
            }
            double without = samples.get(false).microsPerUnit();
            Sample with = samples.get(true);
            return with.with("no rules: CPU per request, us", without)
                    .with("six rules: CPU per request, us", with.microsPerUnit())
                    .with(
                            "six rules / no rules",
                            with.microsPerUnit() / without,
                            new Goal(Goal.Kind.FIGURE_AT_MOST, 1.25));
        });
    }

    /** Ends with a request that shows whether the rules hold. */
    private void switchFilter(Cluster cluster, boolean isOn) throws Exception {
        cluster.node(1).shell((isOn ? "scr:enable " : "scr:disable ") + FILTER);
        Cluster.Partition first = partitions.get(0);
        try (Caller caller = new Caller(first.leader())) {
            caller.requireError(
                    Request.produce(first, 1, Request.SMALL_BATCH), isOn ? Errors.POLICY_VIOLATION : Errors.NONE);
        }
    }

    private Connections producing(int count) throws Exception {
        return new Connections(Request.produce(partitions, Request.ACKS_ALL, Request.SMALL_BATCH), count);
    }

    private Sample window(Cluster cluster, int count) throws Exception {
        try (Connections connections = producing(count)) {
            connections.run(options.window().dividedBy(5), Long.MAX_VALUE);
            return Sample.of(
                    cluster,
                    () -> connections.run(options.window(), Long.MAX_VALUE).getTotalCount());
        }
    }
}
