package io.gregor.balance.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Plans for clusters that have grown. The partitions of a topic have about the same size. */
class TopicSpreadTest {
    private static final Goal BALANCE = Goal.of(Goal.Kind.BALANCE);

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void fromThreeBrokersToSixEachOfThirtyTopicsIsWithinOneOfEven(int racks) {
        for (int seed = 0; seed < 40; seed++) {
            Layout before = grown(new Random(seed), 3, 6, racks, 30, 24);

            Layout after = applied(before, Planner.plan(before, BALANCE));

            assertEven(after, "seed=" + seed);
            assertThat(Planner.plan(after, BALANCE).moves()).as("seed=%d", seed).isEmpty();
        }
    }

    @Test
    void withUnequalRacksEachTopicIsEvenWithinEachRack() {
        for (int seed = 0; seed < 100; seed++) {
            Random random = new Random(seed);
            int racks = random.nextInt(2, 5);
            Layout before = grown(random, 4, random.nextInt(5, 12), racks, 10, 24);

            Layout after = applied(before, Planner.plan(before, BALANCE));

            for (var rack : after.brokers().stream()
                    .collect(Collectors.groupingBy(Layout.Broker::rack))
                    .values()) {
                assertThat(topics(after)).allMatch(topic -> range(rack, topic, Load::replicas) <= 1);
            }
            assertThat(Planner.plan(after, BALANCE).moves()).as("seed=%d", seed).isEmpty();
        }
    }

    @Test
    void aPlanForSomeTopicsMovesNoOther() {
        Layout before = grown(new Random(1), 3, 6, 3, 30, 24);

        Plan plan = Planner.plan(before, Goal.balance(List.of("t1*")));

        assertThat(plan.moves())
                .isNotEmpty()
                .allMatch(move -> move.partition().name().topic().startsWith("t1"));
        assertThat(topics(applied(before, plan)))
                .filteredOn(topic -> topic.get(0).name().topic().startsWith("t1"))
                .allMatch(topic -> range(before.brokers(), topic, Load::replicas) <= 1);
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({
        "50, 100, 5, 330, 650",
        "90, 100, 1, 4000, 50",
        "90, 100, 3, 4000, 50",
        "50, 100, 4, 50000, 3",
        "15, 30, 3, 4000, 50"
    })
    void twoHundredThousandReplicasSettleInOnePlan(int used, int brokers, int racks, int topics, int mostPartitions) {
        Layout before = grown(new Random(1), used, brokers, racks, topics, mostPartitions);
        long beganNs = System.nanoTime();

        Plan plan = Planner.plan(before, BALANCE);

        System.out.printf(
                "brokers=%d topics=%d replicas=%d moves=%d tookMs=%d%n",
                brokers,
                topics,
                before.partitions().stream()
                        .mapToInt(one -> one.replicas().size())
                        .sum(),
                plan.moves().size(),
                (System.nanoTime() - beganNs) / 1_000_000);
        Layout after = applied(before, plan);
        assertEven(after, "");
        assertThat(Planner.plan(after, BALANCE).moves()).isEmpty();
    }

    private static void assertEven(Layout layout, String which) {
        Stream.concat(topics(layout).stream(), Stream.of(layout.partitions())).forEach(some -> {
            assertThat(range(layout.brokers(), some, Load::replicas))
                    .as("replicas of %d, %s", some.size(), which)
                    .isLessThanOrEqualTo(1);
            assertThat(range(layout.brokers(), some, Load::leaders))
                    .as("leaders of %d, %s", some.size(), which)
                    .isLessThanOrEqualTo(1);
        });
    }

    private static Layout grown(Random random, int used, int count, int racks, int topics, int mostPartitions) {
        List<Layout.Disk> disks = List.of(new Layout.Disk("/data", Layout.Disk.State.OPEN, 1L << 50, Set.of()));
        List<Layout.Partition> partitions = new ArrayList<>();
        for (int topic = 0; topic < topics; topic++) {
            int factor = random.nextInt(1, 4);
            int next = random.nextInt(used);
            double mean = 1e8 * Math.exp(1.5 * random.nextGaussian());
            for (int index = random.nextInt(mostPartitions); index >= 0; index--, next++) {
                List<Integer> replicas = IntStream.range(next, next + factor)
                        .mapToObj(id -> id % used)
                        .toList();
                partitions.add(partition(
                        new TopicPartition("t" + topic, index), replicas, (long) (mean * random.nextDouble(0.9, 1.1))));
            }
        }
        return new Layout(
                IntStream.range(0, count)
                        .mapToObj(id -> new Layout.Broker(id, "rack-" + id % racks, false, false, false, disks))
                        .toList(),
                partitions);
    }

    private static Layout.Partition partition(TopicPartition name, List<Integer> replicas, long bytes) {
        return new Layout.Partition(
                name, Uuid.ONE_UUID, replicas, List.of(), replicas, replicas.get(0), bytes, bytes / 1_000, false);
    }

    private static Layout applied(Layout layout, Plan plan) {
        Map<TopicPartition, List<Integer>> moved = plan.moves().stream()
                .collect(Collectors.toMap(move -> move.partition().name(), Move::to));
        return new Layout(
                layout.brokers(),
                layout.partitions().stream()
                        .map(one ->
                                partition(one.name(), moved.getOrDefault(one.name(), one.replicas()), one.sizeBytes()))
                        .toList());
    }

    private static Collection<List<Layout.Partition>> topics(Layout layout) {
        return layout.partitions().stream()
                .collect(Collectors.groupingBy(one -> one.name().topic()))
                .values();
    }

    private static int range(List<Layout.Broker> brokers, List<Layout.Partition> some, ToIntFunction<Load> figure) {
        Map<Integer, Load> loads = Load.of(new Layout(brokers, some), List.of());
        var all = brokers.stream()
                .map(broker -> loads.get(broker.id()))
                .mapToInt(figure)
                .summaryStatistics();
        return all.getMax() - all.getMin();
    }
}
