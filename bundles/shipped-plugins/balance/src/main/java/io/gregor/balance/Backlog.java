package io.gregor.balance;

import io.gregor.api.cluster.ClusterMetadata;
import io.gregor.balance.plan.Goal;
import io.gregor.balance.plan.Layout;
import io.gregor.balance.plan.Move;
import io.gregor.balance.plan.Obstacle;
import io.gregor.balance.plan.Plan;
import io.gregor.balance.plan.Planner;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * The planned moves that have not begun, first the urgent ones and then those that stop writes. A move that cannot
 * begin holds up no other. Owned by the task's thread.
 */
final class Backlog {
    /** Later plans have the disks, and what has changed meanwhile. A busy cluster could yield optional moves without end. */
    private static final int MAX_PLANS = 4;

    /** A refusal can stem from metadata that was a moment old. */
    private static final int MAX_ATTEMPTS = 3;

    private static final long REVIEW_MS = 2_000;

    /** While nothing else changes, the plugin spends at most one part in this many of its time on planning. */
    private static final int PLANNING_SHARE = 5;

    /** What a plan takes for granted. Any change of it calls for a new plan, and for new attempts. */
    private record Situation(
            Set<Integer> leaving,
            Set<Integer> demoted,
            List<Integer> available,
            List<List<ClusterMetadata.Directory>> directories) {}

    private record Failure(Obstacle obstacle, int attempts) {}

    private final Cluster cluster;
    private final Survey survey;
    private final MinIsr minIsr;
    private final Deque<Move> ready = new ArrayDeque<>();
    private final List<Move> held = new ArrayList<>();
    private final Map<TopicPartition, Obstacle> obstacles = new HashMap<>();
    private final Map<TopicPartition, Failure> failures = new HashMap<>();
    private Map<TopicPartition, Obstacle> unplanned = Map.of();
    private Set<Move> stoppingWrites = Set.of();
    private @Nullable Situation situation;
    private long situationSinceMs;
    private long planDueMs;
    private long reviewDueMs;
    private int plans;

    /** Whether a move has begun or was under way since the last plan, so that only a new one can prove the end. */
    private boolean isUsed;

    /** Whether a planned move was dropped. */
    private boolean isOutdated;

    Backlog(Cluster cluster, Survey survey, MinIsr minIsr) {
        this.cluster = cluster;
        this.survey = survey;
        this.minIsr = minIsr;
    }

    boolean needsPlan(boolean isCopying) {
        boolean isIdle = ready.isEmpty() && !isCopying;
        boolean hasOpenQuestions = isOutdated || unplanned.containsValue(Obstacle.OFFLINE);
        return !situation().equals(situation)
                || (isIdle && isUsed)
                || ((isIdle || hasOpenQuestions) && cluster.nowMs() >= planDueMs);
    }

    /** Plans for all partitions but those that are under way, and returns the moves. */
    List<Move> plan(Goal goal, Set<TopicPartition> underWay) {
        long beganMs = cluster.nowMs();
        Situation before = situation();
        plans += isUsed && !isOutdated && held.isEmpty() && underWay.isEmpty() ? 1 : 0;
        isUsed = false;
        isOutdated = false;
        Map<TopicPartition, Obstacle> givenUp = new HashMap<>();
        failures.forEach((name, failure) -> {
            if (failure.attempts >= MAX_ATTEMPTS
                    && cluster.metadata.topicNames().contains(name.topic())) {
                givenUp.put(name, failure.obstacle);
            }
        });
        Set<TopicPartition> pinned = new HashSet<>(underWay);
        pinned.addAll(givenUp.keySet());
        Layout layout = survey.take(cluster.settings(), Survey.TRAFFIC_WINDOW_MS, pinned);
        Plan plan = Planner.plan(layout, goal);
        stoppingWrites = plan.moves().stream().filter(minIsr::stopsWrites).collect(Collectors.toSet());
        adopt(new Situation(before.leaving, before.demoted, layout.upIds(), before.directories));
        unplanned = new HashMap<>(plan.obstacles());
        unplanned.keySet().removeAll(underWay);
        unplanned.putAll(givenUp);
        fill(plan.moves());
        planDueMs = beganMs + PLANNING_SHARE * (cluster.nowMs() - beganMs);
        return Stream.concat(ready.stream(), held.stream()).toList();
    }

    private void adopt(Situation next) {
        if (!next.equals(situation)) {
            situation = next;
            situationSinceMs = cluster.nowMs();
            plans = 0;
            isOutdated = !failures.isEmpty();
            failures.clear();
        }
    }

    private void fill(List<Move> moves) {
        ready.clear();
        held.clear();
        held.addAll(moves);
        Collections.shuffle(held, new Random(cluster.nowMs())); // all brokers give and take from the start
        reviewDueMs = Long.MIN_VALUE;
        review();
        ready.removeIf(move -> plans >= MAX_PLANS && !move.isRequired());
    }

    /** Now and then, releases the moves whose obstacle is gone. */
    void review() {
        if (cluster.nowMs() < reviewDueMs) {
            return;
        }
        obstacles.clear();
        obstacles.putAll(unplanned);
        List<Move> waiting = List.copyOf(held);
        held.clear();
        Gate gate = new Gate();
        List<Move> released = waiting.stream().filter(gate::admits).toList();
        if (!released.isEmpty()) {
            List<Move> all = Stream.concat(ready.stream(), released.stream())
                    .sorted(byUrgency())
                    .toList();
            ready.clear();
            ready.addAll(all);
        }
        reviewDueMs = cluster.nowMs() + REVIEW_MS;
    }

    /** Among moves of the same kind, the fewer replicas a partition has left, the sooner it moves. */
    private Comparator<Move> byUrgency() {
        return Comparator.<Move, Boolean>comparing(move -> !move.isUrgent())
                .thenComparing(move -> !stoppingWrites.contains(move))
                .thenComparing(move -> !move.isRequired())
                .thenComparingInt(move -> move.partition().isUnderReplicated()
                        ? move.partition().isr().size()
                        : Integer.MAX_VALUE);
    }

    /** Up to this many moves that can begin now. They are alike in {@link #isUrgent} and in {@link #goesFirst}. */
    List<Move> take(int most) {
        List<Move> taken = new ArrayList<>();
        Gate gate = new Gate();
        boolean isUrgent = isUrgent();
        boolean goesFirst = goesFirst();
        while (taken.size() < most && !ready.isEmpty() && isUrgent() == isUrgent && goesFirst() == goesFirst) {
            isUsed = true;
            Move move = ready.remove();
            if (gate.admits(move)) {
                taken.add(move);
            }
        }
        return taken;
    }

    /** Judges moves by the present metadata. It reads each topic once, since that takes a time for each partition. */
    private final class Gate {
        private final List<Integer> available = survey.available();
        private final Map<Uuid, Optional<ClusterMetadata.Topic>> topics = new HashMap<>();

        /** It holds a move that must wait, and drops one whose partition somebody else has moved or deleted. */
        boolean admits(Move move) {
            Layout.Partition planned = move.partition();
            Optional<ClusterMetadata.Partition> now = topics.computeIfAbsent(
                            planned.topicId(),
                            id -> cluster.topic(planned.name().topic(), id.toString()))
                    .map(topic -> topic.partitions().get(planned.name().partition()))
                    .filter(one -> Mover.isAt(one, planned.replicas()));
            Optional<Obstacle> obstacle = now.flatMap(one -> move.obstacle(one.leader(), one.isr(), available));
            obstacle.ifPresent(found -> {
                held.add(move);
                obstacles.put(planned.name(), found);
            });
            isOutdated |= now.isEmpty();
            return now.isPresent() && obstacle.isEmpty();
        }
    }

    /** A later plan tries again, or gives the partition up. */
    void failed(TopicPartition name, Obstacle obstacle) {
        failures.merge(name, new Failure(obstacle, 1), (before, next) -> new Failure(obstacle, before.attempts + 1));
        outdate();
    }

    void outdate() {
        isOutdated = true;
    }

    /** A move has arrived, which the last plan may have left out. */
    void arrived() {
        isUsed = true;
    }

    /** Whether the next move is urgent. */
    boolean isUrgent() {
        return !ready.isEmpty() && ready.element().isUrgent();
    }

    /** Whether the next move is urgent or stops writes. */
    boolean goesFirst() {
        return isUrgent() || (!ready.isEmpty() && stoppingWrites.contains(ready.element()));
    }

    boolean hasReady() {
        return !ready.isEmpty();
    }

    /** Whether a fresh plan has found nothing that can begin. */
    boolean isExhausted() {
        return ready.isEmpty() && !isUsed && !isOutdated && situation().equals(situation);
    }

    /** For how long no broker or disk has come or gone. */
    long calmMs() {
        return cluster.nowMs() - situationSinceMs;
    }

    Map<TopicPartition, Obstacle> obstacles() {
        return obstacles;
    }

    private Situation situation() {
        BalanceSettings settings = cluster.settings();
        return new Situation(
                settings.leaving(),
                settings.demoted(),
                survey.available(),
                cluster.registered().stream().map(cluster.metadata::directories).toList());
    }
}
