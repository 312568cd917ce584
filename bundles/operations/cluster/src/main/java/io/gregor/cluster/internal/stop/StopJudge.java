package io.gregor.cluster.internal.stop;

import io.gregor.cluster.internal.call.CallFaults;
import io.gregor.internal.node.Readiness;
import io.gregor.internal.replication.PartitionStatus;
import io.gregor.internal.rollout.StopCheck;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.apache.kafka.common.message.DescribeQuorumResponseData.PartitionData;
import org.apache.kafka.common.message.DescribeQuorumResponseData.ReplicaState;
import org.apache.kafka.common.utils.Time;

/**
 * Decides whether the cluster can spare this node. Shared: any thread; reservations take turns.
 *
 * <p>A node that reserves says {@link StopIntent#ASKS} before it asks the others. So of two that do this at once, at
 * least one sees the other. The higher id then gives way, and the lower one waits for that. Each node keeps its own
 * reservation, which therefore survives a change of the controller, and ends with the process.
 */
public final class StopJudge implements StopCheck {
    static final long RESERVATION_MS = 60_000;

    private static final long WAIT_MS = 3_000;
    private static final long POLL_MS = 100;

    /** The cluster as this node reaches it. A failure is an {@link IllegalStateException}. Shared: any thread. */
    public interface Cluster {
        /** Asks the other nodes for their {@link #intent}, and blocks. */
        Neighbours ask(boolean isReserving);

        /** Asks the active controller, and blocks. */
        PartitionData quorum();

        /** The offset of the last metadata record that {@link #partitions} reflects. */
        long appliedOffset();

        List<PartitionStatus> partitions();

        /** The epoch of a running broker that this node cannot ask, because it is only a controller. */
        OptionalLong epochOutOfReach(int broker);

        Readiness.Phase phase();
    }

    /** A broker's attempt to reserve, whose outcome this node cannot ask for. */
    private record Attempt(long brokerEpoch, long untilMs) {}

    private final int node;
    private final Cluster cluster;
    private final Time time;

    /** Has one entry at most for each broker that has registered. */
    private final Map<Integer, Attempt> attempts = new ConcurrentHashMap<>();

    private volatile boolean isAsking;
    private volatile long reservedUntilMs = Long.MIN_VALUE;

    public StopJudge(int node, Cluster cluster, Time time) {
        this.node = node;
        this.cluster = cluster;
        this.time = time;
    }

    /** Answers another node. Does not block. */
    public StopIntent intent(int caller, boolean isReserving) {
        if (isReserving) {
            cluster.epochOutOfReach(caller)
                    .ifPresent(epoch -> attempts.put(caller, new Attempt(epoch, time.hiResClockMs() + RESERVATION_MS)));
        }
        // Read in the order in which they follow each other, so that no answer falls between two of them.
        boolean wasAsking = isAsking;
        if (time.hiResClockMs() < reservedUntilMs) {
            return StopIntent.RESERVED;
        }
        return switch (cluster.phase()) {
            case DRAINING, STOPPING -> StopIntent.LEAVES;
            case STARTING, FENCED -> wasAsking ? StopIntent.ASKS : StopIntent.JOINS;
            case CATCHING_UP, READY -> wasAsking ? StopIntent.ASKS : StopIntent.STAYS;
        };
    }

    @Override
    public Cost cost() {
        return judge(cluster.ask(false));
    }

    /** Looks first, so that a node that has to wait anyway holds up no other. */
    @Override
    public Cost reserve() {
        Cost look = cost();
        return look.obstacles().isEmpty() ? claim() : look;
    }

    private synchronized Cost claim() {
        isAsking = true;
        try {
            long deadlineMs = time.hiResClockMs() + WAIT_MS;
            Neighbours neighbours = cluster.ask(true);
            while (hasPrecedence(neighbours.with(StopIntent.ASKS)) && time.hiResClockMs() < deadlineMs) {
                time.sleep(POLL_MS);
                neighbours = cluster.ask(true);
            }
            Cost cost = judge(neighbours);
            if (cost.obstacles().isEmpty()) {
                reservedUntilMs = time.hiResClockMs() + RESERVATION_MS;
            }
            return cost;
        } finally {
            isAsking = false;
        }
    }

    private boolean hasPrecedence(List<Integer> rivals) {
        return !rivals.isEmpty() && rivals.stream().allMatch(id -> id > node);
    }

    /** The controller is asked after the nodes, so that no node counts with the ISRs of its previous process. */
    private Cost judge(Neighbours neighbours) {
        StopCosts costs = new StopCosts(node, neighbours).turns(asking(neighbours));
        try {
            return costs.quorum(currentVoters())
                    .partitions(cluster.partitions())
                    .total();
        } catch (IllegalStateException unknown) {
            return costs.unknown(CallFaults.reason(unknown)).total();
        }
    }

    private List<Integer> asking(Neighbours neighbours) {
        attempts.entrySet()
                .removeIf(one -> time.hiResClockMs() >= one.getValue().untilMs()
                        || !cluster.epochOutOfReach(one.getKey())
                                .equals(OptionalLong.of(one.getValue().brokerEpoch())));
        return Stream.concat(neighbours.with(StopIntent.ASKS).stream(), attempts.keySet().stream())
                .toList();
    }

    /**
     * Returns once this node has applied all that the controller has committed. A controller still answers for some
     * seconds after it has lost its majority, so most voters must fetch from it after the question.
     */
    private List<ReplicaState> currentVoters() {
        PartitionData answer = cluster.quorum();
        if (answer.highWatermark() < 0) {
            throw new IllegalStateException("the controller has only just been elected");
        }
        long askedMs = answer.currentVoters().stream()
                .mapToLong(ReplicaState::lastFetchTimestamp)
                .max()
                .orElseThrow();
        await(() -> isFollowedSince(askedMs), "the controller has no majority of the voters");
        await(
                () -> cluster.appliedOffset() >= answer.highWatermark() - 1,
                "this node's metadata is behind the controller's");
        return answer.currentVoters();
    }

    private boolean isFollowedSince(long askedMs) {
        List<ReplicaState> voters = cluster.quorum().currentVoters();
        return voters.stream()
                        .filter(voter -> voter.lastFetchTimestamp() >= askedMs)
                        .count()
                > voters.size() / 2;
    }

    private void await(BooleanSupplier condition, String otherwise) {
        long deadlineMs = time.hiResClockMs() + WAIT_MS;
        while (!condition.getAsBoolean()) {
            if (time.hiResClockMs() >= deadlineMs || Thread.currentThread().isInterrupted()) {
                throw new IllegalStateException(otherwise);
            }
            time.sleep(POLL_MS);
        }
    }
}
