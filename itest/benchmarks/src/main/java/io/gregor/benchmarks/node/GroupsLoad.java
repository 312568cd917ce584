package io.gregor.benchmarks.node;

import io.gregor.benchmarks.cluster.Cluster;
import io.gregor.benchmarks.cluster.Options;
import io.gregor.benchmarks.cluster.Report;
import io.gregor.benchmarks.cluster.Request;
import io.gregor.benchmarks.cluster.Shape;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;

/** Consumer groups that join and commit: all at once, and ten times a tenth of them. Owned by the main thread. */
record GroupsLoad(Options options) implements Load {
    private static final String TOPIC = "grouped";
    private static final int FACTOR = 10;

    @Override
    public Shape shape() {
        return Shape.WARM_NODE;
    }

    /** The first FindCoordinator request creates the offsets topic. */
    @Override
    public void prepare(Cluster cluster) throws Exception {
        cluster.topic(TOPIC, PARTITIONS);
        try (Caller caller = new Caller(cluster.node(1))) {
            caller.await(new Request(caller.node(), 3, new FindCoordinatorRequestData().setKey("any")));
        }
    }

    @Override
    public int maxWarmUps() {
        return 4;
    }

    @Override
    public List<Case> cases() {
        return List.of(new Case("consumer groups", "group", this::measure));
    }

    private Sample measure(Cluster cluster) throws Exception {
        int many = options.number("--groups");
        int few = many / FACTOR;
        // Half of the small rounds come before the large one and half after it, so that a drift is no growth.
        double beforeMicros = microsForEach(cluster, few);
        Sample sample = joinAndCommit(cluster, many);
        double fewMicros = (beforeMicros + microsForEach(cluster, few)) / 2;
        double manyMicros = sample.microsPerUnitWithoutCompilers();
        return sample.with("CPU for each of " + Report.count(few, "group") + ", us", fewMicros)
                .with("CPU for each of " + Report.count(many, "group") + ", us", manyMicros)
                .with("growth of the CPU for each", manyMicros / fewMicros, Goal.GROWTH);
    }

    private static double microsForEach(Cluster cluster, int count) throws Exception {
        int rounds = FACTOR / 2;
        double micros = 0;
        for (int round = 0; round < rounds; round++) {
            micros += joinAndCommit(cluster, count).microsPerUnitWithoutCompilers();
        }
        return micros / rounds;
    }

    /** Deletes the groups afterwards, outside the measured time. */
    private static Sample joinAndCommit(Cluster cluster, int count) throws Exception {
        try (Caller caller = new Caller(cluster.node(1))) {
            List<GroupMember> members = Stream.generate(() -> new GroupMember(caller, TOPIC))
                    .limit(count)
                    .toList();
            Sample sample = Sample.of(cluster, () -> {
                for (GroupMember member : members) {
                    member.join();
                }
                for (GroupMember member : members) {
                    member.commit();
                }
                return count;
            });
            for (GroupMember member : members) {
                member.leave();
            }
            List<String> groups = members.stream().map(GroupMember::groupId).toList();
            caller.call(new Request(caller.node(), 2, new DeleteGroupsRequestData().setGroupsNames(groups)));
            return sample;
        }
    }
}
