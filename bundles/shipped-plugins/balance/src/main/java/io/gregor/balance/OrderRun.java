package io.gregor.balance;

import io.gregor.api.cluster.ClusterTask;
import io.gregor.balance.Progress.State;
import io.gregor.balance.Progress.Step;
import io.gregor.balance.plan.Goal;
import io.gregor.balance.plan.Layout;
import io.gregor.balance.plan.Move;
import io.gregor.balance.plan.Planner;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out one order, a few moves at a time. It begins where the stored progress ends, so after any failure another run
 * goes on. Owned by the task's thread.
 */
final class OrderRun {
    private static final Logger LOGGER = LoggerFactory.getLogger(OrderRun.class);
    private static final long POLL_MS = 100;

    /** Later plans have the disks, and what has changed meanwhile. A busy cluster could yield them without end. */
    private static final int MAX_PLANS = 4;

    private final Cluster cluster;
    private final ClusterTask.Lease lease;
    private final Mover mover;
    private final Throttles throttles;
    private final Survey survey;
    private final Pace pace = new Pace();
    private Progress progress;
    private long observedMs;
    private long rate;

    OrderRun(Cluster cluster, ClusterTask.Lease lease, Progress progress) {
        this.cluster = cluster;
        this.lease = lease;
        this.progress = progress;
        mover = new Mover(cluster);
        throttles = new Throttles(cluster);
        survey = new Survey(cluster);
    }

    void run() {
        put(progress);
        observe();
        finishSteps(nowMs());
        State end;
        String note;
        try {
            Goal goal = BalanceSettings.goal(progress.order());
            reach(goal);
            end = isWanted() ? State.DONE : State.CANCELLED;
            note = end == State.DONE ? check(goal) : "";
        } catch (IllegalArgumentException impossible) {
            end = State.FAILED;
            note = String.valueOf(impossible.getMessage());
        }
        throttles.setRates(progress.ownRates(), null);
        put(progress.moving(List.of(), List.of()).in(end, note));
        LOGGER.info("{}", progress.line(cluster.settings()));
    }

    private void reach(Goal goal) {
        for (int plans = 0; plans < MAX_PLANS && awaitTurn(List.of()); ) {
            BalanceSettings settings = cluster.settings();
            Layout layout = survey.take(settings.leaving(), settings.demoted(), Survey.TRAFFIC_WINDOW_MS);
            observe();
            if (layout.brokers().stream().anyMatch(broker -> broker.disks().isEmpty() && !broker.isLeaving())) {
                continue; // it has gone down meanwhile
            }
            plans++;
            List<Move> moves = new ArrayList<>(Planner.plan(layout, goal));
            Collections.shuffle(moves); // all brokers give and take from the start
            store(progress.planned(moves));
            if (moves.isEmpty()) {
                return;
            }
            while (!moves.isEmpty() && isWanted()) {
                List<Move> next = moves.subList(
                        Math.max(
                                0, moves.size() - (int) pace.of(cluster.settings().moves())),
                        moves.size());
                make(next);
                next.clear();
            }
        }
    }

    /** Returns a last word, or throws if the order has not got what it was for. */
    private String check(Goal goal) {
        Set<Integer> leaving =
                goal.kind() == Goal.Kind.DECOMMISSION ? cluster.settings().leaving() : Set.of();
        long wrong = cluster.topics()
                .flatMap(topic -> topic.partitions().stream()
                        .filter(one -> !Collections.disjoint(one.replicas(), leaving)
                                || (topic.id().equals(goal.topicId())
                                        && one.replicas().size() != goal.factor())))
                .count();
        if (wrong > 0 || progress.left().moves() > 0) {
            throw new IllegalArgumentException(
                    "partitions=" + Math.max(wrong, progress.left().moves())
                            + " have not moved, for lack of room or because somebody else moves them; see log-dir:list and reassignment:list, and repeat the command");
        }
        return leaving.isEmpty() ? "" : "brokers=" + leaving + " are empty, and are unregistered when you stop them";
    }

    private void make(List<Move> moves) {
        if (!awaitTurn(moves.stream().map(move -> mover.step(move, false)).toList())) {
            return;
        }
        long beganMs = nowMs();
        boolean isThrottled = needsThrottle(Move.bytes(moves));
        List<Step> steps = withRoom(moves).stream()
                .map(move -> mover.step(move, isThrottled))
                .filter(mover::isAsPlanned)
                .toList();
        boolean needsRates = progress.ownRates().isEmpty() && isThrottled;
        put(progress.moving(steps, needsRates ? throttles.unsetRates() : progress.ownRates()));
        adjustRate();
        for (Step step : steps) {
            throttles.set(step, true);
            mover.begin(step);
        }
        rest(pace.restMs(isThrottled ? 0 : Move.bytes(moves), cluster.settings().bytesPerSecond()));
        finishSteps(beganMs);
    }

    /** A throttle lets the bytes of some seconds pass at once, and each change of it costs every broker more than a small move. */
    private boolean needsThrottle(long bytes) {
        return bytes > cluster.settings().bytesPerSecond() || (bytes > 0 && throttles.hasOtherRates(progress.ownRates()));
    }

    private void rest(long timeMs) {
        for (long endMs = nowMs() + timeMs; nowMs() < endMs && isWanted(); ) {
            cluster.pause(Math.min(POLL_MS, Math.max(0, endMs - nowMs())));
        }
    }

    /** A broker picks the disk of a new replica itself, so each of its open disks must have the room. */
    private List<Move> withRoom(List<Move> moves) {
        var directories = survey.directories(moves.stream()
                .flatMap(move -> move.receivers().stream())
                .distinct()
                .toList());
        Map<Integer, Long> comingBytes = new HashMap<>();
        return moves.stream()
                .filter(move -> move.receivers().stream()
                        .allMatch(id -> comingBytes.merge(id, move.partition().sizeBytes(), Long::sum)
                                < survey.disks(directories.getOrDefault(id, Map.of())).stream()
                                        .filter(disk -> disk.isOpen()
                                                && (!move.isOfDisk()
                                                        || disk.path().equals(move.disk())))
                                        .mapToLong(Layout.Disk::roomBytes)
                                        .min()
                                        .orElse(0)))
                .toList();
    }

    private void finishSteps(long beganMs) {
        List<Step> steps = progress.steps();
        while (isWanted() && steps.stream().anyMatch(mover::isUnderWay)) {
            store(progress.in(State.MOVING, obstacle(List.of()).orElse("")));
            adjustRate();
            cluster.pause(POLL_MS);
        }
        steps.stream().filter(mover::isUnderWay).forEach(mover::cancel);
        steps.forEach(step -> throttles.set(step, false));
        List<Step> arrived = steps.stream().filter(mover::hasArrived).toList();
        arrived.forEach(mover::elect);
        store(progress.moved(arrived, nowMs() - beganMs));
    }

    /** A copy must outrun its producers. Each change of the rate is in every node's journal, so small ones are left out. */
    private void adjustRate() {
        long next = pace.of(cluster.settings().bytesPerSecond())
                + 2 * progress.steps().stream().mapToLong(Step::bytesPerSecond).sum();
        boolean isUsed = progress.steps().stream().anyMatch(step -> step.bytes() > 0);
        if (isUsed && !progress.ownRates().isEmpty() && Math.abs(next - rate) > rate / 4) {
            throttles.setRates(progress.ownRates(), next);
            rate = next;
        }
    }

    /** Returns false if the order is cancelled. */
    private boolean awaitTurn(List<Step> next) {
        for (Optional<String> why = obstacle(next); why.isPresent() && isWanted(); why = obstacle(next)) {
            store(progress.in(State.WAITING, why.get()));
            cluster.pause(POLL_MS);
        }
        return isWanted();
    }

    private Optional<String> obstacle(List<Step> next) {
        if (nowMs() - observedMs >= Pace.INTERVAL_MS) {
            observe();
        }
        BalanceSettings settings = cluster.settings();
        List<Integer> down = cluster.brokers(false).stream()
                .filter(id -> !settings.leaving().contains(id))
                .toList();
        if (settings.isPaused()) {
            return Optional.of("paused until balance:resume");
        }
        if (!down.isEmpty()) {
            return Optional.of("brokers=" + down + " are down; start them, or cancel and decommission them");
        }
        if (pace.isUpdating(nowMs())) {
            return Optional.of("an update runs");
        }
        if (pace.isMeasuring()) {
            return Optional.of("measuring the producers at rest");
        }
        return next.stream().filter(mover::isAsPlanned).allMatch(mover::isInSync)
                ? Optional.empty()
                : Optional.of("replicas are out of sync; see replica:list --problems");
    }

    private void observe() {
        pace.observe(Cluster.get(cluster.health.reports().toCompletableFuture()), nowMs());
        observedMs = nowMs();
    }

    private boolean isWanted() {
        if (!lease.isHeld()) {
            throw new ProducerFencedException("another broker has the task");
        }
        return cluster.settings().order().equals(progress.order());
    }

    private void store(Progress next) {
        if (!next.equals(progress)) {
            put(next);
        }
    }

    /** It fails once another broker has the task. */
    private void put(Progress next) {
        Cluster.store(lease, Progress.KEY, next.json());
        progress = next;
    }

    private long nowMs() {
        return cluster.time.hiResClockMs();
    }
}
