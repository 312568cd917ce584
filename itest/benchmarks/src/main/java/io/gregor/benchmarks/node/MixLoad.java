package io.gregor.benchmarks.node;

import io.gregor.benchmarks.cluster.Cluster;
import io.gregor.benchmarks.cluster.Logins;
import io.gregor.benchmarks.cluster.Options;
import io.gregor.benchmarks.cluster.Shape;
import io.gregor.benchmarks.cluster.Steps;
import java.util.List;
import org.HdrHistogram.Histogram;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** What production has at once: TLS, logins, ACLs, replicas, compression and several groups. Owned by the main thread. */
record MixLoad(Options options) implements Load {
    private static final String TOPIC = "mix";
    private static final int MANY_PARTITIONS = 300;
    private static final int PRODUCERS = 20;
    private static final int GROUPS = 3;
    private static final int BURST = 20;
    private static final int WINDOWS = 20;
    private static final int WARM_UP_WINDOWS = 10;

    /** Of the rate. Below it, the times would be those of a queue that grows. */
    private static final double SUSTAINED = 0.9;

    @Override
    public Shape shape() {
        return Shape.SECURED_NODES;
    }

    @Override
    public void prepare(Cluster cluster) throws Exception {
        try (Admin admin = cluster.admin()) {
            admin.createAcls(List.of(
                            allow(ResourceType.TOPIC, AclOperation.WRITE),
                            allow(ResourceType.TOPIC, AclOperation.READ),
                            allow(ResourceType.GROUP, AclOperation.READ)))
                    .all()
                    .get();
            if (!admin.listTopics().names().get().contains(TOPIC)) {
                admin.createTopics(List.of(new NewTopic(TOPIC, MANY_PARTITIONS, (short) 3)))
                        .all()
                        .get();
            }
        }
        cluster.awaitInSync(TOPIC);
        // With new clients for each window, as in a run: their first requests throw compiled code away.
        for (long left = WarmUp.scaled(options, WARM_UP_WINDOWS); left > 0; left--) {
            try (SteadyTraffic traffic = new SteadyTraffic(TOPIC, 1_024)) {
                connect(traffic, cluster);
                double percent = window(traffic, cluster).cpu().compilerPercent();
                Steps.progress(cluster.target() + ": warm-up of the mix, " + left + " left, JIT " + Math.round(percent)
                        + " %");
            }
        }
    }

    private static AclBinding allow(ResourceType type, AclOperation operation) {
        return new AclBinding(
                new ResourcePattern(type, TOPIC, PatternType.PREFIXED),
                new AccessControlEntry("User:" + Logins.APPLICATION, "*", operation, AclPermissionType.ALLOW));
    }

    @Override
    public int maxWarmUps() {
        return 0;
    }

    @Override
    public List<Case> cases() {
        return List.of(new Case("the production mix", "record", this::measure));
    }

    private Sample measure(Cluster cluster) throws Exception {
        try (SteadyTraffic traffic = new SteadyTraffic(TOPIC, 1_024)) {
            connect(traffic, cluster);
            Sample sample = window(traffic, cluster);
            cluster.checkInSync(TOPIC);
            if (sample.unitsPerSecond() < SUSTAINED * rate()) {
                throw new IllegalStateException("--mix-rate=" + rate() + " is not sustained; choose a lower one");
            }
            Histogram timesUs = traffic.timesUs();
            return sample.withCpu("CPU per record, us", 1, Goal.atMost(0.5))
                    .with("p50 from send to poll, ms", timesUs.getValueAtPercentile(50) / 1e3)
                    .with("p99 from send to poll, ms", timesUs.getValueAtPercentile(99) / 1e3, Goal.atMost(0.5));
        }
    }

    /** The first records open the producers' connections to all leaders. */
    private void connect(SteadyTraffic traffic, Cluster cluster) throws Exception {
        Clients clients = new Clients(cluster);
        for (int group = 0; group < GROUPS; group++) {
            traffic.add(clients.member(TOPIC + group));
        }
        for (int producer = 0; producer < PRODUCERS; producer++) {
            traffic.add(clients.producer(16 * 1_024, producer % 2 == 0 ? "lz4" : "zstd"));
        }
        traffic.run(rate(), BURST, options.window().multipliedBy(WINDOWS / 2));
    }

    private Sample window(SteadyTraffic traffic, Cluster cluster) throws Exception {
        return Sample.of(
                cluster, () -> traffic.run(rate(), BURST, options.window().multipliedBy(WINDOWS)));
    }

    private int rate() {
        return options.number("--mix-rate");
    }
}
