package io.gregor.balance;

import io.gregor.balance.Progress.State;
import io.gregor.balance.plan.Goal;
import io.gregor.balance.plan.Move;
import io.gregor.balance.plan.Obstacle;
import io.gregor.balance.plan.Plan;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out one order in short steps. It begins where the stored progress ends, so another broker can go on with it.
 * Owned by the task's thread.
 *
 * <pre>
 *  planning ──▶ moving ◀──▶ waiting      for an obstacle that can pass
 *                 ├──▶ done              a fresh plan is empty
 *                 ├──▶ failed            only lasting obstacles are left
 *                 └──▶ cancelled         the order is no longer the stored one
 * </pre>
 */
final class OrderRun {
    private static final Logger LOGGER = LoggerFactory.getLogger(OrderRun.class);
    private static final String PAUSED = "paused until balance:resume";
    private static final long REPORT_MS = 1_000;

    /** How long a leaving broker may take to restart, if it has a partition's only replica. */
    private static final long RESTART_MS = 60_000;

    private final Cluster cluster;
    private final Cordons cordons;
    private final Demotions demotions;
    private final Throttles throttles;
    private final Survey survey;
    private final StoredProgress progress;
    private final Backlog backlog;
    private final ActiveMoves moves;
    private final Pace pace = new Pace();
    private long observeDueMs = Long.MIN_VALUE;
    private long beginDueMs = Long.MIN_VALUE;
    private long reportDueMs = Long.MIN_VALUE;

    /** Whether the latest moves are urgent. Those use the whole limits, whatever the producers feel. */
    private boolean isHurrying;

    OrderRun(AdminCalls calls, Cordons cordons, Demotions demotions, StoredProgress progress) {
        this.cluster = calls.cluster();
        this.cordons = cordons;
        this.demotions = demotions;
        this.progress = progress;
        throttles = new Throttles(cluster, calls);
        survey = new Survey(cluster, AdminCalls.TIMEOUT_MS);
        MinIsr minIsr = new MinIsr(cluster);
        backlog = new Backlog(cluster, survey, minIsr);
        moves = new ActiveMoves(calls, survey, progress, backlog, minIsr);
    }

    boolean hasEnded() {
        return progress.get().hasEnded();
    }

    /** After an error, the next step tries again. */
    void step() {
        try {
            if (progress.get().advancedAtMs() == 0) {
                throttles.adopt(progress.get().ownRates());
                resetStall();
            }
            if (cluster.settings().order().equals(progress.get().order())) {
                pursue(OrderText.goal(progress.get().order()));
            } else {
                moves.cancelAll();
                end(State.CANCELLED, "", moves.obstacles());
            }
        } catch (ApiException error) {
            backlog.outdate();
            String cause = "error=" + Errors.forException(error) + ": " + error.getMessage();
            if (!AdminCalls.isTransient(error) && moves.steps().isEmpty()) {
                end(State.FAILED, cause, obstacles());
                return;
            }
            String why = "node=" + cluster.metadata.nodeId() + " tries again after " + cause;
            progress.set(progress.get().in(State.WAITING, why, Blocked.of(obstacles())));
            throw error;
        }
    }

    private void pursue(Goal goal) {
        moves.follow();
        if (goal.kind() == Goal.Kind.DEMOTE) {
            Plan made = demotions.carryOut(cordons);
            progress.set(progress.get().madeAtOnce(made.moves().size()));
            finish("", made.obstacles());
            return;
        }
        observe();
        if (cluster.settings().isPaused()) {
            report(PAUSED);
            return;
        }
        if (progress.get().note().startsWith(PAUSED)) {
            resetStall();
        }
        if (backlog.needsPlan(moves.copying() > 0)) {
            plan(goal);
            return; // planning takes seconds, in which the order may have been cancelled or paused
        }
        backlog.review();
        Optional<String> hold = backlog.hasReady() ? hold() : unseenDisks(goal);
        if (hold.isEmpty() && backlog.hasReady()) {
            begin();
        } else if (hold.isEmpty() && moves.steps().isEmpty() && backlog.isExhausted() && !isWaiting()) {
            finish(lastWord(goal), backlog.obstacles());
            return;
        }
        report(hold.orElse(""));
    }

    private void plan(Goal goal) {
        if (goal.kind() == Goal.Kind.EMPTY) {
            cordons.cordonDisk(goal.brokerId(), goal.disk(), survey);
        }
        List<Move> planned = backlog.plan(
                goal, moves.steps().stream().map(Progress.Step::name).collect(Collectors.toSet()));
        progress.set(progress.get().planned(planned));
        observeDueMs = Long.MIN_VALUE;
    }

    private void observe() {
        if (cluster.nowMs() >= observeDueMs) {
            pace.observe(Cluster.get(cluster.health.reports().toCompletableFuture()), cluster.nowMs());
            observeDueMs = cluster.nowMs() + Pace.INTERVAL_MS;
            moves.renewThrottles(paced(cluster.settings().bytesPerSecond()));
        }
    }

    /** Why no move may begin now. */
    private Optional<String> hold() {
        if (backlog.isUrgent()) {
            return Optional.empty();
        }
        if (pace.isUpdating(cluster.nowMs())) {
            return Optional.of("an update runs; see update:show");
        }
        return pace.isMeasuring() ? Optional.of("measuring the producers at rest") : Optional.empty();
    }

    /** Only a running broker tells what its disks hold, so an empty plan proves nothing about one that is down. */
    private Optional<String> unseenDisks(Goal goal) {
        List<Integer> unseen = down(id ->
                goal.kind() == Goal.Kind.REBUILD ? !cluster.settings().leaving().contains(id) : id == goal.brokerId());
        return unseen.isEmpty()
                ? Optional.empty()
                : Optional.of(Obstacle.down(unseen).reason());
    }

    private void begin() {
        if (cluster.nowMs() < beginDueMs) {
            return;
        }
        BalanceSettings limits = cluster.settings();
        boolean isUrgent = backlog.isUrgent();
        boolean goesFirst = backlog.goesFirst();
        List<Move> next = backlog.take(moves.freePlaces(goesFirst ? limits.moves() : pace.of(limits.moves())));
        if (!next.isEmpty()) {
            isHurrying = isUrgent;
            long unthrottledBytes = moves.begin(next, paced(limits.bytesPerSecond()));
            beginDueMs = cluster.nowMs()
                    + (goesFirst
                            ? 1_000 * unthrottledBytes / limits.bytesPerSecond()
                            : pace.restMs(unthrottledBytes, limits.bytesPerSecond()));
        }
    }

    private long paced(long limit) {
        return isHurrying ? limit : pace.of(limit);
    }

    private boolean isWaiting() {
        return backlog.obstacles().values().stream()
                .anyMatch(one -> one.kind() == Obstacle.Kind.PASSING
                        || (one.kind() == Obstacle.Kind.LOST && backlog.calmMs() < RESTART_MS));
    }

    private void report(String hold) {
        boolean isMoving = moves.copying() > 0 || (hold.isEmpty() && backlog.hasReady());
        State state = isMoving
                ? State.MOVING
                : hold.isEmpty() && moves.steps().isEmpty() && !isWaiting() ? State.PLANNING : State.WAITING;
        if (state != progress.get().state() || cluster.nowMs() >= reportDueMs) {
            progress.set(progress.get().in(state, hold.isEmpty() ? remark(state) : hold, Blocked.of(obstacles())));
            reportDueMs = cluster.nowMs() + REPORT_MS;
        }
    }

    /** What the operator should know, although it is no partition's obstacle. */
    private String remark(State state) {
        if (obstacles().values().stream().anyMatch(one -> one.kind() == Obstacle.Kind.PASSING)) {
            return "";
        }
        if (state == State.WAITING && moves.steps().isEmpty()) {
            return "it fails within a minute unless the lost replicas return, and balance:cancel ends it now";
        }
        List<Integer> down = down(id -> !cluster.settings().leaving().contains(id));
        return down.isEmpty() ? "" : Obstacle.down(down).reason();
    }

    private List<Integer> down(Predicate<Integer> matters) {
        List<Integer> available = survey.available();
        return cluster.registered().stream()
                .filter(id -> !available.contains(id) && matters.test(id))
                .toList();
    }

    private Map<TopicPartition, Obstacle> obstacles() {
        Map<TopicPartition, Obstacle> all = new HashMap<>(backlog.obstacles());
        all.putAll(moves.obstacles());
        return all;
    }

    private void resetStall() {
        progress.set(progress.get().advanced(progress.get().copiedBytes(), 0, cluster.time.milliseconds()));
    }

    private String lastWord(Goal goal) {
        List<Integer> leaving = cluster.registered().stream()
                .filter(cluster.settings().leaving()::contains)
                .toList();
        if (goal.kind() == Goal.Kind.DECOMMISSION && !leaving.isEmpty()) {
            return "brokers=" + leaving + " are empty, and are unregistered once they have stopped";
        }
        return goal.kind() == Goal.Kind.EMPTY
                ? "disk=" + goal.disk() + " of broker=" + goal.brokerId() + " is empty, and stays in cordoned.log.dirs"
                : "";
    }

    private void finish(String success, Map<TopicPartition, Obstacle> left) {
        boolean isDone = left.values().stream().allMatch(Obstacle::isWarning);
        end(isDone ? State.DONE : State.FAILED, isDone ? success : "", left);
    }

    private void end(State state, String note, Map<TopicPartition, Obstacle> left) {
        throttles.removeRates();
        progress.set(progress.get().withRates(List.of()).in(state, note, Blocked.of(left)));
        if (state == State.FAILED) {
            LOGGER.warn("{}", progress.get().line(cluster.settings()));
        } else {
            LOGGER.info("{}", progress.get().line(cluster.settings()));
        }
    }
}
