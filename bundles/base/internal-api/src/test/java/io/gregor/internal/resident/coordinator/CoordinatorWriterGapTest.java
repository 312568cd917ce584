package io.gregor.internal.resident.coordinator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.gregor.internal.replication.Replicas;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.apache.kafka.server.partition.PartitionListener;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A coordinator that outlives the replicas. */
class CoordinatorWriterGapTest {
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);

    private final List<PartitionListener> watching = new CopyOnWriteArrayList<>();
    private final List<Long> committed = new ArrayList<>();
    private final CoordinatorWriter writer = new CoordinatorWriter(replicas(5), CoordinatorWriter.ACKS_LEADER);

    @BeforeEach
    void detach() {
        writer.registerListener(PARTITION, (partition, offset) -> committed.add(offset));
        writer.detach();
        assertThat(watching).isEmpty();
    }

    @Test
    void commitsOnInTheSameLeaderEpoch() {
        writer.attach(replicas(5));
        watching.get(0).onHighWatermarkUpdated(PARTITION, 3);

        assertThat(committed).containsExactly(3L);
    }

    @Test
    void commitsNothingAfterAnotherLeaderEpoch() {
        writer.attach(replicas(7));
        watching.get(0).onHighWatermarkUpdated(PARTITION, 3);

        assertThat(committed).isEmpty();
    }

    @Test
    void aCallWaitsForTheNextReplicas() throws Exception {
        FutureTask<CompletableFuture<Void>> call = new FutureTask<>(() -> writer.deleteRecords(PARTITION, 1));
        Thread coordinator = new Thread(call);
        coordinator.start();
        await().until(() -> coordinator.getState() == Thread.State.WAITING);

        writer.attach(replicas(5));

        assertThat(call.get()).isCompleted();
    }

    @Test
    void aCallFailsIfTheNodeStopsInTheGap() {
        writer.abandon();

        assertThatThrownBy(() -> writer.config(PARTITION)).isInstanceOf(NotLeaderOrFollowerException.class);
    }

    private Replicas replicas(int leaderEpoch) {
        InvocationHandler answers = (proxy, method, arguments) -> switch (method.getName()) {
            case "log" -> Optional.empty();
            case "isLeader" -> true;
            case "leader" -> new Replicas.KnownLeader(1, leaderEpoch);
            case "watch" -> watching.add((PartitionListener) arguments[1]);
            case "unwatch" -> watching.remove(arguments[1]);
            default -> CompletableFuture.completedFuture(null);
        };
        return (Replicas)
                Proxy.newProxyInstance(Replicas.class.getClassLoader(), new Class<?>[] {Replicas.class}, answers);
    }
}
