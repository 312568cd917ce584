package io.gregor.faults;

import io.gregor.api.cluster.ClusterAdmin;
import io.gregor.api.cluster.ClusterMetadata;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupOptions;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.common.utils.internals.KafkaThread;

/** Moves leaders and coordinators, and empties groups. Shared: any thread; {@code faults-events} runs one at a time. */
final class Events implements AutoCloseable {
    private static final long STEP_LIMIT_MS = 30_000;
    private static final long POLL_MS = 10;

    private final ClusterMetadata metadata;
    private final ClusterAdmin cluster;
    private final Time time;
    private final ExecutorService thread = new ThreadPoolExecutor(
            0,
            1,
            10,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(16),
            work -> KafkaThread.daemon("faults-events", work));

    Events(ClusterMetadata metadata, ClusterAdmin cluster, Time time) {
        this.metadata = metadata;
        this.cluster = cluster;
        this.time = time;
    }

    /** Returns a line for the user, or fails with an IllegalArgumentException. */
    CompletionStage<String> start(Effect event) {
        try {
            return CompletableFuture.supplyAsync(() -> run(event), thread);
        } catch (RejectedExecutionException full) {
            return CompletableFuture.failedFuture(
                    new IllegalArgumentException("too many events wait; try again later"));
        }
    }

    private String run(Effect event) {
        return switch (event.kind()) {
            case MOVE_LEADER -> moveLeader(event.partition());
            case MOVE_COORDINATOR -> moveCoordinator(Topic.GROUP_METADATA_TOPIC_NAME, event.value());
            case MOVE_TRANSACTION_COORDINATOR -> moveCoordinator(Topic.TRANSACTION_STATE_TOPIC_NAME, event.value());
            case REBALANCE -> evictMembers(event.value());
            default -> throw new IllegalArgumentException("effect=" + event + " needs a request; use fault:set");
        };
    }

    private String moveCoordinator(String topic, String id) {
        int partitions = metadata.topic(topic)
                .orElseThrow(() ->
                        new IllegalArgumentException("id=" + id + " has no coordinator yet; start its client first"))
                .partitions()
                .size();
        return moveLeader(new TopicPartition(topic, Utils.abs(id.hashCode()) % partitions));
    }

    /** The replicas get their order back, so the next preferred election undoes the move. */
    private String moveLeader(TopicPartition partition) {
        ClusterMetadata.Partition before = describe(partition);
        if (!before.adding().isEmpty() || !before.removing().isEmpty()) {
            throw new IllegalArgumentException("partition=" + partition + " is being reassigned; try again afterwards");
        }
        int next = before.replicas().stream()
                .filter(id -> id != before.leader() && before.isr().contains(id))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "partition=" + partition + " needs a second in-sync replica to move to: isr=" + before.isr()));
        order(
                partition,
                Stream.concat(Stream.of(next), before.replicas().stream())
                        .distinct()
                        .toList());
        try {
            result(cluster.admin()
                    .electLeaders(ElectionType.PREFERRED, Set.of(partition))
                    .all()
                    .toCompletionStage());
            awaitState(partition, now -> now.leader() == next);
        } finally {
            order(partition, before.replicas());
        }
        awaitState(partition, now -> now.replicas().equals(before.replicas()));
        return "partition=" + partition + " has moved from leader=" + before.leader() + " to leader=" + next;
    }

    private void order(TopicPartition partition, List<Integer> replicas) {
        result(cluster.admin()
                .alterPartitionReassignments(Map.of(partition, Optional.of(new NewPartitionReassignment(replicas))))
                .all()
                .toCompletionStage());
    }

    private void awaitState(TopicPartition partition, Predicate<ClusterMetadata.Partition> isReached) {
        for (long waitedMs = 0; !isReached.test(describe(partition)); waitedMs += POLL_MS) {
            if (waitedMs >= STEP_LIMIT_MS) {
                throw new IllegalArgumentException(
                        "partition=" + partition + " does not move; replica:show has its state");
            }
            time.sleep(POLL_MS);
        }
    }

    private ClusterMetadata.Partition describe(TopicPartition partition) {
        return metadata.topic(partition.topic())
                .flatMap(topic ->
                        topic.partitions().stream().skip(partition.partition()).findFirst())
                .orElseThrow(
                        () -> new IllegalArgumentException("no partition=" + partition + "; topic:list shows all"));
    }

    private String evictMembers(String group) {
        Admin admin = cluster.admin();
        int members = result(admin.describeConsumerGroups(List.of(group)).all().toCompletionStage()).values().stream()
                .mapToInt(described -> described.members().size())
                .sum();
        if (members == 0) {
            throw new IllegalArgumentException("group=" + group + " has no members; start a consumer first");
        }
        RemoveMembersFromConsumerGroupOptions all = new RemoveMembersFromConsumerGroupOptions();
        all.reason("the fault rebalance");
        result(admin.removeMembersFromConsumerGroup(group, all).all().toCompletionStage());
        return "group=" + group + " has lost members=" + members + ", which will join again";
    }

    /** Waits for a step, and turns its failure into a line for the user. */
    static <T> T result(CompletionStage<T> step) {
        try {
            return step.toCompletableFuture().get(STEP_LIMIT_MS, TimeUnit.MILLISECONDS);
        } catch (ExecutionException failed) {
            throw new IllegalArgumentException(
                    Objects.requireNonNullElse(failed.getCause(), failed).getMessage(), failed);
        } catch (TimeoutException late) {
            throw new IllegalArgumentException(
                    "the cluster has not answered within timeoutMs=" + STEP_LIMIT_MS + "; see node:list", late);
        } catch (InterruptedException interrupted) {
            throw new InterruptException(interrupted);
        }
    }

    /** A move that has begun still puts its replicas back in order. */
    @Override
    public void close() {
        thread.shutdown();
    }
}
