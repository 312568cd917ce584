package io.gregor.cluster.internal.update;

import io.gregor.internal.replication.PartitionStatus;
import io.gregor.internal.rollout.StopCheck.Cost;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.message.DescribeQuorumResponseData.ReplicaState;
import org.apache.kafka.metadata.Replicas;

/** Adds up what the stop of one node costs. Owned by the asking thread. */
public final class StopCosts {
    /** A voter fetches at least twice a second. */
    private static final long CAUGHT_UP_MS = 2_000;

    private final int node;
    private final List<String> obstacles = new ArrayList<>();
    private final List<String> losses = new ArrayList<>();

    public StopCosts(int node) {
        this.node = node;
    }

    public StopCosts partitions(List<PartitionStatus> all) {
        List<PartitionStatus> harmed =
                all.stream().filter(one -> one.needs(node)).toList();
        Set<Integer> missing =
                harmed.stream().flatMap(one -> outOfSync(one).stream()).collect(Collectors.toCollection(TreeSet::new));
        note(
                obstacles,
                harmed.stream().filter(one -> !outOfSync(one).isEmpty()),
                "would be under min ISR until brokers=" + missing + " are in sync");
        note(
                losses,
                harmed.stream().filter(one -> one.registration().replicas.length == 1),
                "have one replica and go offline");
        note(
                losses,
                harmed.stream().filter(one -> one.minIsr() > 1 && one.registration().replicas.length <= one.minIsr()),
                "need all their replicas and refuse acks=all");
        return this;
    }

    private static List<Integer> outOfSync(PartitionStatus one) {
        return IntStream.of(one.registration().replicas)
                .filter(id -> !Replicas.contains(one.registration().isr, id))
                .boxed()
                .toList();
    }

    private static void note(List<String> lines, Stream<PartitionStatus> partitions, String harm) {
        List<PartitionStatus> all = partitions.toList();
        if (!all.isEmpty()) {
            lines.add("partitions=" + all.size() + ", such as " + all.get(0).partition() + ", " + harm);
        }
    }

    /** Takes the voters as the quorum's leader describes them. One whose broker has drained is about to stop. */
    public StopCosts quorum(List<ReplicaState> voters, IntPredicate hasDrained) {
        if (voters.stream().noneMatch(voter -> voter.replicaId() == node)) {
            return this;
        }
        long nowMs = voters.stream()
                .mapToLong(ReplicaState::lastCaughtUpTimestamp)
                .max()
                .orElseThrow();
        List<Integer> behind = voters.stream()
                .filter(voter ->
                        nowMs - voter.lastCaughtUpTimestamp() > CAUGHT_UP_MS || hasDrained.test(voter.replicaId()))
                .map(ReplicaState::replicaId)
                .filter(id -> id != node)
                .sorted()
                .toList();
        int spare = (voters.size() - 1) / 2;
        if (spare == 0) {
            losses.add("a quorum of voters=" + voters.size() + " has no controller meanwhile");
        } else if (behind.size() >= spare) {
            obstacles.add("the quorum would be lost until voters=" + behind + " have caught up");
        }
        return this;
    }

    public StopCosts unknown(String reason) {
        obstacles.add(reason);
        return this;
    }

    public Cost total() {
        return new Cost(List.copyOf(obstacles), List.copyOf(losses));
    }
}
