package io.gregor.balance;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.balance.plan.Goal;
import io.gregor.rules.Words;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * One seeded run: a random cluster gets a random order, and faults strike before it and at any of its calls. Then the
 * faults cease but their damage stays, and at last all is repaired. Owned by the test's thread.
 */
final class RandomOrder {
    private static final String RATE_OF_OPERATOR = "30000001";
    private static final String ENTRY_OF_OPERATOR = "0:99";

    private final Simulation simulation = new Simulation();
    private final ModelCluster model = simulation.model;
    private final Random random;
    private final List<String> throttlesOfOperator = new ArrayList<>();
    private final Map<ModelPartition, Integer> factors = new HashMap<>();
    private Goal goal;
    private int faultsLeft;

    RandomOrder(long seed) {
        random = new Random(new SplittableRandom(seed).nextLong());
    }

    /** Returns the state that the order had while the damage lasted. */
    String run() {
        populate();
        IntStream.range(0, random.nextInt(3)).forEach(each -> strike());
        try {
            order();
        } catch (IllegalArgumentException refusal) {
            assertThat(refusal).hasMessageFindingMatch("topics=t|is down");
            if (simulation.isIdle()) {
                return "refused";
            }
        }
        goal = OrderText.goal(model.defaults.get(BalanceSettings.ORDER));
        storm();
        if (!simulation.isIdle()) {
            calm();
        }
        String outcome = simulation.progress().order().isEmpty()
                ? "cancelled"
                : Words.of(simulation.progress().state());
        repair();
        return outcome;
    }

    private void populate() {
        int brokers = random.nextInt(3, 7);
        int racks = random.nextInt(1, 4);
        IntStream.range(0, brokers).forEach(index -> model.addBroker("rack-" + index % racks, random.nextInt(1, 3)));
        List<Integer> used = new ArrayList<>(model.brokers.keySet()).subList(0, random.nextInt(3, brokers + 1));
        for (int topic = random.nextInt(1, 4); topic >= 0; topic--) {
            int factor = random.nextInt(1, 4);
            long bytes = pick(List.of(0, 3, 80, 300)) * Simulation.MB;
            for (int count = random.nextInt(1, 7); count > 0; count--) {
                Collections.shuffle(used, random);
                factors.put(model.addPartition("t" + topic, bytes, List.copyOf(used.subList(0, factor))), factor);
            }
        }
        model.lagMs = random.nextInt(200);
        if (random.nextInt(4) == 0) {
            model.topics.get("t0").settings().put(Throttles.REPLICAS, ENTRY_OF_OPERATOR);
            throttlesOfOperator.add("t0=" + ENTRY_OF_OPERATOR);
        }
        model.topics.get("t1").settings().put("min.insync.replicas", "" + random.nextInt(1, 4));
    }

    private void order() {
        OrderCommands orders = simulation.orders;
        String broker = pick(model.brokers.keySet()).toString();
        String dead = model.brokers.values().stream()
                .filter(ModelBroker::isFenced)
                .map(one -> "" + one.id)
                .findFirst()
                .orElse(broker);
        switch (random.nextInt(10)) {
            case 0, 1 -> orders.decommission(simulation.call(dead));
            case 2 -> orders.decommission(simulation.call(dead, broker));
            case 3 -> orders.replicas(simulation.call("t0", "" + random.nextInt(1, 4)));
            case 4 -> orders.empty(simulation.call(broker, "/data/0"));
            case 5 -> orders.rebuild(simulation.call());
            case 6 -> orders.demote(simulation.call(broker));
            case 7 -> orders.balance(simulation.call("--topic=t0"));
            default -> orders.balance(simulation.call());
        }
    }

    private void storm() {
        faultsLeft = random.nextInt(6);
        int oneIn = pick(List.of(4, 15, 60));
        simulation.admin.beforeCall =
                () -> random.nextInt(oneIn) == 0 ? pick(List.of(ModelAdmin.Fate.values())) : ModelAdmin.Fate.WORKS;
        simulation.admin.afterCall = () -> {
            if (random.nextInt(oneIn) == 0 && faultsLeft-- > 0) {
                strike();
            }
        };
        simulation.runUntil(random.nextInt(90_000), () -> {
            operate();
            return simulation.isIdle();
        });
        simulation.admin.beforeCall = () -> ModelAdmin.Fate.WORKS;
        simulation.admin.afterCall = () -> {};
    }

    private void strike() {
        ModelBroker broker = pick(model.brokers.values());
        switch (random.nextInt(10)) {
            case 0, 1 -> broker.life = ModelBroker.Life.STOPPED;
            case 2 -> broker.life = pick(List.of(ModelBroker.Life.FROZEN, ModelBroker.Life.HANGING));
            case 3, 4 -> broker.start();
            case 5, 6 -> {
                if (broker.onlineDisks().count() > 1) {
                    broker.failedDisks.add(pick(broker.disks.keySet()));
                }
            }
            case 7 -> broker.settings.put(Cordons.KEY, "*");
            case 8 -> broker.freeBytes = 0;
            default -> simulation.loseLease();
        }
        model.publishNow();
    }

    /** What people do during an order. */
    private void operate() {
        switch (random.nextInt(400)) {
            case 0 -> model.defaults.remove(BalanceSettings.ORDER);
            case 1, 2 ->
                model.defaults.put(
                        BalanceSettings.DEMOTED, pick(model.brokers.keySet()).toString());
            case 3 -> model.topics.remove("t1");
            case 4, 5 -> {
                model.defaults.put(Throttles.RATES.get(0), RATE_OF_OPERATOR);
                throttlesOfOperator.add(Throttles.RATES.get(0) + "=" + RATE_OF_OPERATOR);
            }
            default -> {
                return;
            }
        }
        model.publishNow();
    }

    /** The order must end, or name what it waits for. Either way it must have done what can be done. */
    private void calm() {
        boolean hadEnded = simulation.runUntil(5_000, simulation::isIdle);
        simulation.stepMs = 3_000;
        int before = -1;
        for (int rounds = 0; before < simulation.admin.reassigned.size(); rounds++) {
            assertThat(rounds).as("the moves do not end: %s", simulation.line()).isLessThan(8);
            before = simulation.admin.reassigned.size();
            simulation.runUntil(7 * Simulation.MINUTE_MS, simulation::isIdle);
        }
        Progress progress = simulation.progress();
        if (!simulation.isIdle()) {
            assertThat(progress.state()).as(simulation.line()).isEqualTo(Progress.State.WAITING);
            assertThat(progress.note())
                    .containsPattern("are down|offline|out of sync")
                    .doesNotContain("tries again");
            assertThat(model.brokers.values()).anyMatch(broker -> !broker.runs() || !broker.failedDisks.isEmpty());
            assertThat(simulation.metrics.metric("balance_stalled_seconds")).isGreaterThan(60);
        }
        if (progress.state() == Progress.State.FAILED) {
            assertThat(progress.obstacles()).isNotEmpty();
        }
        if (!hadEnded && progress.state() != Progress.State.CANCELLED) {
            assertThat(progress.obstacles())
                    .as("a sound plan is not refused")
                    .noneMatch(one -> one.reason().contains("is refused") && goal.kind() != Goal.Kind.DEMOTE);
            boolean isDone = progress.state() == Progress.State.DONE;
            assertThat(model.partitions())
                    .as(simulation.line())
                    .noneMatch(one -> missing(one) > 0 && (isDone || couldMove(one)));
        }
    }

    /** How many new replicas the goal demands of a partition, judged without the planner. */
    private long missing(ModelPartition one) {
        return switch (goal.kind()) {
            case DECOMMISSION ->
                one.replicas.stream().filter(leaving()::contains).count();
            case REPLICAS -> one.name.topic().equals("t0") ? goal.factor() - one.replicas.size() : 0;
            case BALANCE, REBUILD ->
                one.replicas.stream()
                        .filter(id -> model.brokers.get(id).runs()
                                && one.isOnFailedDisk(id)
                                && goal.topics().admit(one.name.topic()))
                        .count();
            case EMPTY ->
                model.brokers.get(goal.brokerId()).runs()
                                && one.logs.containsKey(goal.brokerId())
                                && one.logs.get(goal.brokerId()).disk.equals(goal.disk())
                        ? 1
                        : 0;
            case DEMOTE -> 0;
        };
    }

    /** Whether a partition is endangered, and the cluster has all that it needs. */
    private boolean couldMove(ModelPartition one) {
        long takers = model.brokers.values().stream()
                .filter(broker -> broker.runs() && !broker.isCordoned() && broker.freeBytes > 0)
                .filter(broker ->
                        !one.replicas.contains(broker.id) && !leaving().contains(broker.id))
                .count();
        return one.leader >= 0
                && one.isr.size() < one.replicas.size()
                && !one.isReassigning()
                && takers >= missing(one)
                && one.replicas.stream()
                        .allMatch(id ->
                                leaving().contains(id) || !model.brokers.get(id).isCordoned());
    }

    private void repair() {
        for (ModelBroker broker : model.brokers.values()) {
            broker.start();
            broker.failedDisks.clear();
        }
        simulation.awaitEnd();
        simulation.await(() -> simulation.isIdle() && model.partitions().noneMatch(ModelPartition::isReassigning));
        assertThat(Set.copyOf(model.throttles())).isEqualTo(Set.copyOf(throttlesOfOperator));
        assertThat(model.partitions())
                .allMatch(one -> one.replicas.size() == factors.get(one)
                        || (one.name.topic().equals("t0") && one.replicas.size() == goal.factor()));
        simulation.await(
                () -> leaving().stream().allMatch(id -> model.brokers.get(id).isCordoned()));
    }

    private Set<Integer> leaving() {
        return simulation.cluster.settings().leaving();
    }

    private <T> T pick(Collection<T> all) {
        return List.copyOf(all).get(random.nextInt(all.size()));
    }
}
