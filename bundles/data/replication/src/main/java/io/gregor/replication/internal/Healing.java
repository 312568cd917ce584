package io.gregor.replication.internal;

import io.gregor.internal.metadata.BrokerClients;
import io.gregor.internal.node.EngineThread;
import io.gregor.internal.replication.LogVerifier;
import io.gregor.internal.replication.ReplicaProblem;
import io.gregor.internal.storage.Logs;
import io.gregor.replication.internal.damage.Healer;
import io.gregor.replication.internal.damage.OtherReplicas;
import io.gregor.replication.internal.damage.RemoteReplicas;
import io.gregor.replication.internal.partition.Partition;
import io.gregor.replication.internal.status.ReplicaProblems;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.image.MetadataImage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the {@link Healer} on the thread {@code replica-healer}. That is never interrupted, because it would close the
 * log file that it is reading. Shared: any thread.
 */
public final class Healing implements LogVerifier, AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(Healing.class);
    private static final long RESTART_DELAY_MS = 5_000;
    private static final long STOP_TIMEOUT_MS = 200;

    private final ReplicaManager replicas;
    private final Healer healer;
    private final Thread thread = EngineThread.daemon("replica-healer", this::run);
    private final Semaphore wakeUps = new Semaphore(0);
    private volatile boolean isStopping;

    /** Adds damage and uncleanable logs to the problems that this broker reports. */
    public Healing(
            ReplicaManager replicas,
            Logs logs,
            Supplier<MetadataImage> metadata,
            BrokerClients clients,
            ReplicaProblems problems) {
        this.replicas = replicas;
        OtherReplicas others = new RemoteReplicas(
                clients,
                (brokerId, partition) -> problems.of(brokerId, partition).stream()
                        .anyMatch(problem -> problem.kind() == ReplicaProblem.Kind.HEALING),
                () -> isStopping);
        this.healer =
                new Healer(replicas.partitions(), replicas.suspects(), logs.manager(), metadata, others, Time.SYSTEM);
        problems.add(healer::report);
    }

    /** Call it when the partitions exist. */
    public void start() {
        thread.start();
    }

    @Override
    public List<Verified> verify(Predicate<TopicPartition> wanted) throws InterruptedException {
        List<Partition> partitions = replicas.partitions().all().stream()
                .filter(one -> !one.isOffline() && wanted.test(one.topicPartition()))
                .sorted(Comparator.comparing(
                                (Partition one) -> one.topicPartition().topic())
                        .thenComparingInt(one -> one.topicPartition().partition()))
                .toList();
        List<Verified> results = new ArrayList<>();
        for (CompletableFuture<Verified> result :
                partitions.stream().map(healer::verify).toList()) {
            results.add(await(result));
        }
        return results;
    }

    private Verified await(CompletableFuture<Verified> result) throws InterruptedException {
        wakeUps.release();
        try {
            while (!isStopping) {
                try {
                    return result.get(STOP_TIMEOUT_MS, TimeUnit.MILLISECONDS);
                } catch (TimeoutException stillReading) {
                    LOGGER.trace("waiting for the healer");
                }
            }
            throw new IllegalArgumentException("replication stops or is being updated, run the command again");
        } catch (ExecutionException e) {
            throw new IllegalStateException("verification failed", e);
        }
    }

    private void run() {
        try {
            while (!isStopping) {
                if (wakeUps.tryAcquire(step(), TimeUnit.MILLISECONDS)) {
                    wakeUps.drainPermits();
                }
            }
        } catch (InterruptedException e) {
            LOGGER.error("healer was interrupted", e);
        }
    }

    private long step() {
        try {
            return healer.step();
        } catch (RuntimeException | Error e) {
            LOGGER.error("healer failed and continues", e);
            return RESTART_DELAY_MS;
        }
    }

    /** Waits briefly. A thread that is still reading can change nothing once the partitions are handed over. */
    @Override
    public void close() {
        isStopping = true;
        wakeUps.release();
        try {
            thread.join(STOP_TIMEOUT_MS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
