package io.gregor.benchmarks.node;

import io.gregor.benchmarks.cluster.Cluster;
import io.gregor.benchmarks.cluster.Connections;
import io.gregor.benchmarks.cluster.Options;
import io.gregor.benchmarks.cluster.Report;
import io.gregor.benchmarks.cluster.Request;
import io.gregor.benchmarks.cluster.Shape;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Small requests on raw sockets, with one outstanding on each connection. Owned by the main thread. */
final class SmallLoad implements Load {
    private final Options options;
    private final WarmUp warmUp;
    private final Map<Cluster, List<Cluster.Partition>> partitions = new HashMap<>();

    SmallLoad(Options options, WarmUp warmUp) {
        this.options = options;
        this.warmUp = warmUp;
    }

    @Override
    public Shape shape() {
        return Shape.WARM_NODE;
    }

    /** Warms up with all kinds whatever the cases, because a JVM that knows only one kind is faster at it. */
    @Override
    public void prepare(Cluster cluster) throws Exception {
        warmUp.with(cluster, List.of(SmallRequest.values()));
        partitions.put(cluster, SmallRequest.topic(cluster));
    }

    @Override
    public int maxWarmUps() {
        return 1;
    }

    @Override
    public boolean isSteady() {
        return true;
    }

    @Override
    public List<Case> cases() {
        List<Case> cases = new ArrayList<>();
        for (SmallRequest kind : SmallRequest.values()) {
            for (int count : options.connections()) {
                cases.add(new Case(
                        kind + ", " + Report.count(count, "connection"),
                        "request",
                        cluster -> measure(cluster, kind, count)));
            }
        }
        return cases;
    }

    private Sample measure(Cluster cluster, SmallRequest kind, int count) throws Exception {
        Sample sample = window(cluster, kind.requests(partitions.get(cluster)), count);
        return sample.withCpu("CPU per request, us", 1, kind.cpuGoal).with("requests/s", sample.unitsPerSecond());
    }

    /** One window of a closed loop on new connections, after a lead-in. */
    static Sample window(Cluster cluster, List<Request> requests, int count) throws Exception {
        Duration window = cluster.options().window();
        try (Connections connections = new Connections(requests, count)) {
            connections.run(window.dividedBy(20), Long.MAX_VALUE);
            return Sample.of(
                    cluster, () -> connections.run(window, Long.MAX_VALUE).getTotalCount());
        }
    }
}
