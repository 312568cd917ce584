package io.gregor.balance;

import io.gregor.api.cluster.ClusterMetadata;
import io.gregor.balance.plan.Layout;
import io.gregor.balance.plan.Move;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.admin.DescribeReplicaLogDirsResult;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartitionReplica;

/** Begins, watches and ends single moves. Kafka's controller removes an old replica only when the new ones are in sync. Immutable. */
record Mover(Cluster cluster) {
    Progress.Step step(Move move, boolean isThrottled) {
        Layout.Partition one = move.partition();
        return new Progress.Step(
                one.name().topic(),
                one.topicId().toString(),
                one.name().partition(),
                one.replicas(),
                move.to(),
                move.disk(),
                move.bytes(),
                one.bytesPerSecond(),
                isThrottled ? new Throttles(cluster).missing(move) : List.of());
    }

    private Optional<ClusterMetadata.Partition> now(Progress.Step step) {
        return cluster.topic(step.topic(), step.topicId())
                .flatMap(topic ->
                        topic.partitions().stream().skip(step.partition()).findFirst());
    }

    /** False once somebody else has moved or deleted the partition. */
    boolean isAsPlanned(Progress.Step step) {
        return now(step)
                .filter(one -> !Cluster.isReassigning(one)
                        && Set.copyOf(one.replicas()).equals(Set.copyOf(step.from())))
                .isPresent();
    }

    /** A move must not trade a replica that is in sync for one that lags. */
    boolean isInSync(Progress.Step step) {
        List<Integer> staying = step.to().stream().filter(step.from()::contains).toList();
        return now(step)
                .map(one -> one.leader() >= 0 && one.isr().containsAll(staying))
                .orElse(true);
    }

    void begin(Progress.Step step) {
        if (!isAsPlanned(step)) {
            return;
        }
        if (step.changesDisk()) {
            toDisk(step, step.disk());
        } else if (!step.to().equals(step.from())) {
            reassign(step, Optional.of(new NewPartitionReassignment(step.to())));
            cluster.catchUp(
                    () -> now(step).map(Cluster::target).orElse(step.to()).equals(step.to()));
        }
    }

    /** False also if somebody has given the partition another target. */
    boolean isUnderWay(Progress.Step step) {
        return step.changesDisk()
                ? directories(step)
                        .filter(found -> step.disk().equals(found.getFutureReplicaLogDir()))
                        .isPresent()
                : now(step)
                        .filter(one -> Cluster.isReassigning(one)
                                && Cluster.target(one).equals(step.to()))
                        .isPresent();
    }

    boolean hasArrived(Progress.Step step) {
        return step.changesDisk()
                ? directories(step)
                        .filter(found -> step.disk().equals(found.getCurrentReplicaLogDir()))
                        .isPresent()
                : now(step)
                        .filter(one ->
                                !Cluster.isReassigning(one) && one.replicas().equals(step.to()))
                        .isPresent();
    }

    /** The controller leaves the replicas of a cancelled move in the order of its target. */
    void cancel(Progress.Step step) {
        if (step.changesDisk()) {
            directories(step).ifPresent(found -> toDisk(step, found.getCurrentReplicaLogDir()));
            return;
        }
        reassign(step, Optional.empty());
        cluster.catchUp(() -> !isUnderWay(step));
        if (isAsPlanned(step)) {
            reassign(step, Optional.of(new NewPartitionReassignment(step.from())));
        }
    }

    void elect(Progress.Step step) {
        BooleanSupplier isSettled = () -> now(step)
                .map(one -> one.leader() == step.to().get(0)
                        || !one.isr().contains(step.to().get(0)))
                .orElse(true);
        if (!step.changesDisk() && !isSettled.getAsBoolean()) {
            Cluster.get(cluster.admin()
                    .electLeaders(ElectionType.PREFERRED, Set.of(step.name()))
                    .partitions());
            cluster.catchUp(isSettled);
        }
    }

    private void reassign(Progress.Step step, Optional<NewPartitionReassignment> target) {
        Cluster.get(cluster.admin()
                .alterPartitionReassignments(Map.of(step.name(), target))
                .all());
    }

    private void toDisk(Progress.Step step, String path) {
        Cluster.get(
                cluster.admin().alterReplicaLogDirs(Map.of(replica(step), path)).all());
    }

    private Optional<DescribeReplicaLogDirsResult.ReplicaLogDirInfo> directories(Progress.Step step) {
        return now(step).isEmpty() || !cluster.brokers(true).containsAll(step.to())
                ? Optional.empty()
                : Cluster.get(cluster.admin()
                                .describeReplicaLogDirs(List.of(replica(step)))
                                .all())
                        .values()
                        .stream()
                        .findFirst();
    }

    private static TopicPartitionReplica replica(Progress.Step step) {
        return new TopicPartitionReplica(
                step.topic(), step.partition(), step.to().get(0));
    }
}
