package io.gregor.benchmarks.node;

import io.gregor.benchmarks.cluster.Cluster;
import io.gregor.benchmarks.cluster.Node;
import io.gregor.benchmarks.cluster.Options;
import io.gregor.benchmarks.cluster.Report;
import io.gregor.benchmarks.cluster.Request;
import io.gregor.benchmarks.cluster.Shape;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Opens a tenth of many connections, then the rest. Each sends one request and stays idle. Owned by the main thread. */
record ConnectionsLoad(Options options, WarmUp warmUp) implements Load {
    /** Below the backlog of a listener, because a dropped SYN costs a second. */
    private static final int AT_ONCE = 40;

    private static final Goal HEAP_GOAL = new Goal(Goal.Kind.FIGURE_AT_MOST, 2_000);

    @Override
    public Shape shape() {
        return Shape.WARM_NODE;
    }

    @Override
    public void prepare(Cluster cluster) throws Exception {
        warmUp.with(cluster, List.of(SmallRequest.API_VERSIONS));
    }

    @Override
    public int maxWarmUps() {
        return 1;
    }

    @Override
    public List<Case> cases() {
        return List.of(new Case("idle connections", "connection", this::measure));
    }

    private Sample measure(Cluster cluster) throws Exception {
        int many = options.number("--idle-connections");
        int few = many / 10;
        Node node = cluster.node(1);
        List<Caller> open = new ArrayList<>();
        try {
            LiveHeap withNone = LiveHeap.of(node);
            Sample first = Sample.of(cluster, () -> connect(node, open, few));
            LiveHeap withFew = LiveHeap.of(node);
            Sample rest = Sample.of(cluster, () -> connect(node, open, many - few));
            LiveHeap withMany = LiveHeap.of(node);
            double fewBytes = (double) (withFew.bytes() - withNone.bytes()) / few;
            double manyBytes = (double) (withMany.bytes() - withNone.bytes()) / many;
            double fewMicros = first.microsPerUnitWithoutCompilers();
            double manyMicros =
                    (first.cpu().microsWithoutCompilers() + rest.cpu().microsWithoutCompilers()) / many;
            String ofFew = " each of " + Report.count(few, "connection");
            String ofMany = " each of " + Report.count(many, "connection");
            return rest.with("live heap for" + ofFew + ", B", fewBytes)
                    .with("live heap for" + ofMany + ", B", manyBytes, HEAP_GOAL)
                    .with("growth of the heap for each", manyBytes / fewBytes, Goal.GROWTH)
                    .with(
                            "direct buffers for" + ofMany,
                            (double) Math.max(0, withMany.directBuffers() - withNone.directBuffers()) / many)
                    .with("CPU to open" + ofFew + ", us", fewMicros)
                    .with("CPU to open" + ofMany + ", us", manyMicros)
                    .with("growth of the CPU for each", manyMicros / fewMicros, Goal.GROWTH);
        } finally {
            for (Caller caller : open) {
                caller.close();
            }
        }
    }

    private static int connect(Node node, List<Caller> open, int count) throws IOException {
        Request request = Request.apiVersions(node);
        for (int left = count; left > 0; left -= AT_ONCE) {
            List<Caller> some = Stream.generate(() -> new Caller(node))
                    .limit(Math.min(left, AT_ONCE))
                    .toList();
            open.addAll(some);
            for (Caller caller : some) {
                caller.send(request);
            }
            for (Caller caller : some) {
                caller.receive(request);
            }
        }
        return count;
    }
}
