package io.gregor.balance;

import io.gregor.api.cluster.ClusterMetadata;
import io.gregor.balance.Progress.Step;
import io.gregor.balance.plan.Layout;
import io.gregor.balance.plan.Move;
import io.gregor.balance.plan.Obstacle;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ApiException;

/**
 * The moves under way, and their throttles. Each is stored before it begins, and forgotten only after its throttle is
 * gone, so any call may fail and any broker can go on. Owned by the task's thread.
 */
final class ActiveMoves {
    /** A move that copies nothing for this long is taken back. It is long enough for a restart of its receiver. */
    private static final long PATIENCE_MS = 300_000;

    /** Likewise for an under-replicated partition whose receiver is down. */
    private static final long URGENT_PATIENCE_MS = 30_000;

    private static final long SIZES_MS = 5_000;

    /** Only its broker knows when a move between disks has ended. */
    private static final long DISKS_MS = 300;

    /** Blocked moves free their places, but all must fit into one entry of the state. */
    private static final int MAX_STEPS = 200;

    private static final Obstacle STALLED = new Obstacle(
            Obstacle.Kind.LASTING,
            "their moves do not arrive; see replica:list --problems and the logs of their brokers");
    private static final Obstacle NOT_TAKEN_BACK = new Obstacle(
            Obstacle.Kind.WARNING, "their moves go on, because they may need the new replicas; see reassignment:list");

    private final Cluster cluster;
    private final Survey survey;
    private final StoredProgress progress;
    private final Backlog backlog;
    private final MinIsr minIsr;
    private final Mover mover;
    private final Throttles throttles;
    private final Map<TopicPartition, CopyWatch> watches = new HashMap<>();
    private final Map<TopicPartition, Obstacle> obstacles = new HashMap<>();

    /** The moves that this holder has begun without an error. */
    private final Set<TopicPartition> begun = new HashSet<>();

    private LogDirs dirs = LogDirs.NONE;
    private long sampleDueMs = Long.MIN_VALUE;
    private long countedUntilMs;

    ActiveMoves(AdminCalls calls, Survey survey, StoredProgress progress, Backlog backlog, MinIsr minIsr) {
        this.cluster = calls.cluster();
        this.survey = survey;
        this.progress = progress;
        this.backlog = backlog;
        this.minIsr = minIsr;
        mover = new Mover(cluster, calls);
        throttles = new Throttles(cluster, calls);
        countedUntilMs = cluster.nowMs();
    }

    List<Step> steps() {
        return progress.get().steps();
    }

    Map<TopicPartition, Obstacle> obstacles() {
        return obstacles;
    }

    /** How many moves are not blocked. A slow one still copies. */
    int copying() {
        return steps().size()
                - (int) obstacles.values().stream()
                        .filter(one -> !one.equals(Obstacle.SLOW))
                        .count();
    }

    /** How many moves may begin, if this many may copy at a time. */
    int freePlaces(long limit) {
        return (int) Math.min(limit - copying(), MAX_STEPS - steps().size());
    }

    /** Returns the bytes that it has begun to copy without a throttle. */
    long begin(List<Move> moves, long bytesPerSecond) {
        List<Move> fitting = withRoom(moves);
        long bytes = Move.bytes(fitting);
        // A throttle lets the bytes of some seconds pass at once, and each change of it costs more than a small move.
        boolean isThrottled = bytes > cluster.settings().bytesPerSecond()
                || (bytes > 0 && fitting.stream().anyMatch(throttles::hasRateOfOperator));
        List<Step> steps = fitting.stream()
                .map(move -> Step.of(move, isThrottled ? throttles.missing(move) : List.of()))
                .toList();
        if (progress.get().state() != Progress.State.MOVING) {
            countedUntilMs = cluster.nowMs();
        }
        progress.set(progress.get()
                .began(
                        steps,
                        isThrottled ? throttles.ownRates() : progress.get().ownRates()));
        if (steps.stream().anyMatch(Step::changesDisk)) {
            sampleDueMs = Long.MIN_VALUE;
        }
        adjustRate(bytesPerSecond);
        steps.forEach(this::begin);
        return isThrottled ? 0 : bytes;
    }

    private void begin(Step step) {
        try {
            throttle(step);
            mover.begin(step);
            begun.add(step.name());
        } catch (ApiException error) {
            if (AdminCalls.isTransient(error)) {
                throw error;
            }
            backlog.failed(step.name(), Obstacle.refused(error));
        }
    }

    private List<Move> withRoom(List<Move> moves) {
        LogDirs now = survey.directories(
                moves.stream().flatMap(move -> move.receivers().stream()).toList());
        Map<Integer, Long> comingBytes = new HashMap<>();
        for (Step step : steps()) {
            long leftBytes = step.bytes() - watch(step).copiedBytes();
            step.receivers()
                    .forEach(id ->
                            comingBytes.merge(id, leftBytes / step.receivers().size(), Long::sum));
        }
        List<Move> fitting = new ArrayList<>();
        for (Move move : moves) {
            long bytes = move.partition().sizeBytes();
            if (move.receivers().stream()
                    .allMatch(id -> comingBytes.getOrDefault(id, 0L) + bytes < roomBytes(now, id, move))) {
                move.receivers().forEach(id -> comingBytes.merge(id, bytes, Long::sum));
                fitting.add(move);
            } else if (now.answers().keySet().containsAll(move.receivers())) {
                backlog.failed(move.partition().name(), Obstacle.NO_ROOM);
            } else {
                backlog.outdate();
            }
        }
        return fitting;
    }

    private long roomBytes(LogDirs now, int brokerId, Move move) {
        return Layout.Disk.leastRoomBytes(survey.disks(now, brokerId).stream()
                .filter(disk -> !move.isOfDisk() || disk.path().equals(move.disk()))
                .toList());
    }

    /** A copy must outrun its producers, so the rate includes twice their traffic. */
    private void adjustRate(long bytesPerSecond) {
        boolean hasRates = !progress.get().ownRates().isEmpty();
        if (steps().stream().anyMatch(step -> !step.throttled().isEmpty() || (hasRates && step.bytes() > 0))) {
            progress.set(progress.get().withRates(throttles.ownRates()));
            throttles.setRates(bytesPerSecond
                    + 2 * steps().stream().mapToLong(Step::bytesPerSecond).sum());
        }
    }

    /** A tool that replaces a topic's settings with the older AlterConfigs drops the entries of the moves under way. */
    void renewThrottles(long bytesPerSecond) {
        adjustRate(bytesPerSecond);
        steps().forEach(this::throttle);
    }

    /** A copy has no throttle for as long as writes wait for it. Its step keeps the entries, for when the ISR has grown. */
    private void throttle(Step step) {
        if (step.throttled().isEmpty()) {
            return;
        }
        if (mover.now(step).filter(now -> minIsr.stopsWrites(step, now)).isPresent()) {
            throttles.lift(step);
        } else {
            throttles.add(step);
        }
    }

    /** Ends the moves that have arrived or vanished, and takes back those that have stalled. */
    void follow() {
        sample();
        obstacles.clear();
        for (Step step : steps()) {
            if (!mover.isUnderWay(step, dirs) || giveUpIfStalled(step)) {
                end(step);
            }
        }
    }

    private boolean giveUpIfStalled(Step step) {
        Optional<ClusterMetadata.Partition> now = mover.now(step);
        List<Integer> down = new ArrayList<>(step.receivers().isEmpty() ? step.to() : step.receivers());
        down.removeAll(survey.available());
        boolean isUrgent = !down.isEmpty()
                && now.filter(one -> !one.isr().containsAll(step.from())).isPresent();
        if (!down.isEmpty()) {
            obstacles.put(step.name(), Obstacle.down(down));
        } else if (now.filter(one -> one.leader() < 0).isPresent()) {
            obstacles.put(step.name(), Obstacle.OFFLINE);
        } else if (watch(step).isSlow(cluster.nowMs())) {
            obstacles.put(step.name(), Obstacle.SLOW);
        }
        if (watch(step).idleMs(cluster.nowMs()) < (isUrgent ? URGENT_PATIENCE_MS : PATIENCE_MS)) {
            return false;
        }
        obstacles.replace(step.name(), Obstacle.SLOW, STALLED);
        return mover.cancel(step, dirs);
    }

    /** Takes all moves back. Those that must go on lose their throttle, and are left among the obstacles. */
    void cancelAll() {
        sampleDueMs = Long.MIN_VALUE;
        sample();
        for (Step step : steps()) {
            boolean goesOn = mover.isUnderWay(step, dirs) && !mover.cancel(step, dirs);
            end(step);
            if (goesOn) {
                obstacles.put(step.name(), NOT_TAKEN_BACK);
            }
        }
    }

    private void end(Step step) {
        boolean hasArrived = mover.hasArrived(step, dirs);
        throttles.remove(step);
        if (hasArrived) {
            mover.elect(step);
        }
        watches.remove(step.name());
        Progress rest = progress.get().ended(step, hasArrived);
        progress.set(hasArrived ? advanced(rest) : rest);
        obstacles.remove(step.name());
        boolean wasBegun = begun.remove(step.name());
        if (hasArrived) {
            backlog.arrived();
        } else if (wasBegun) {
            backlog.failed(step.name(), STALLED);
        } else {
            backlog.outdate();
        }
    }

    private void sample() {
        if (steps().isEmpty() || cluster.nowMs() < sampleDueMs) {
            return;
        }
        dirs = survey.directories(steps().stream()
                .filter(step -> !step.receivers().isEmpty())
                .flatMap(step -> step.changesDisk()
                        ? step.to().stream()
                        : Stream.concat(step.from().stream(), step.to().stream()))
                .toList());
        sampleDueMs = cluster.nowMs() + (steps().stream().anyMatch(Step::changesDisk) ? DISKS_MS : SIZES_MS);
        boolean hasGained = false;
        for (Step step : steps()) {
            hasGained |= watch(step).observe(dirs, cluster.nowMs());
        }
        if (hasGained) {
            progress.set(advanced(progress.get()));
        }
    }

    private Progress advanced(Progress before) {
        long tookMs = cluster.nowMs() - countedUntilMs;
        countedUntilMs += tookMs;
        return before.advanced(
                watches.values().stream().mapToLong(CopyWatch::copiedBytes).sum(), tookMs, cluster.time.milliseconds());
    }

    private CopyWatch watch(Step step) {
        return watches.computeIfAbsent(step.name(), first -> new CopyWatch(step, cluster.nowMs()));
    }
}
