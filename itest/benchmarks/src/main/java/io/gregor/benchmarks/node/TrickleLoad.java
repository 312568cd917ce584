package io.gregor.benchmarks.node;

import io.gregor.benchmarks.cluster.Cluster;
import io.gregor.benchmarks.cluster.Options;
import io.gregor.benchmarks.cluster.Shape;
import java.util.List;
import java.util.Map;

/** Single records, each of which wakes a consumer that waits in its fetch. Owned by the main thread. */
record TrickleLoad(Options options, WarmUp warmUp) implements Load {
    private static final String TOPIC = "trickle";
    private static final int RATE = 1_000;

    @Override
    public Shape shape() {
        return Shape.WARM_NODE;
    }

    @Override
    public void prepare(Cluster cluster) throws Exception {
        warmUp.with(cluster, List.of(SmallRequest.PRODUCE, SmallRequest.FETCH));
        cluster.topic(TOPIC, 1);
    }

    @Override
    public int maxWarmUps() {
        return 6;
    }

    @Override
    public boolean isSteady() {
        return true;
    }

    @Override
    public List<Case> cases() {
        return List.of(new Case("1,000 records a second to a waiting consumer", "record", this::measure));
    }

    private Sample measure(Cluster cluster) throws Exception {
        Clients clients = new Clients(cluster);
        try (SteadyTraffic traffic = new SteadyTraffic(TOPIC, 100)) {
            traffic.add(clients.member(TOPIC));
            traffic.add(clients.producer(Map.of("linger.ms", 0)));
            traffic.run(RATE, 1, options.window());
            Sample sample = Sample.of(
                    cluster, () -> traffic.run(RATE, 1, options.window().multipliedBy(5)));
            return sample.with("CPU per record, us", sample.microsPerUnit(), Goal.atMost(0.4))
                    .with("p99 from send to poll, ms", traffic.timesUs().getValueAtPercentile(99) / 1e3);
        }
    }
}
