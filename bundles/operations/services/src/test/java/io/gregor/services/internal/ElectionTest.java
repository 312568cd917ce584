package io.gregor.services.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gregor.api.cluster.ClusterTask;
import io.gregor.api.cluster.ClusterTask.Lease;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.metadata.RegisterBrokerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ElectionTest {
    private static final String TOPIC = "__gregor_state_job";

    private final SimulatedCluster cluster = new SimulatedCluster();
    private final ClusterClient one = cluster.join(1).client;
    private final ClusterClient two = cluster.join(2).client;
    private final Task first = new Task();
    private final Task second = new Task();

    private static final class Task implements ClusterTask {
        final BlockingQueue<Lease> leases = new LinkedBlockingQueue<>();
        final Semaphore failures = new Semaphore(0);
        final AtomicInteger running = new AtomicInteger();

        @Override
        public String name() {
            return "job";
        }

        @Override
        public void run(Lease lease) throws InterruptedException {
            running.incrementAndGet();
            leases.add(lease);
            try {
                failures.acquire();
                throw new IllegalStateException("on purpose");
            } finally {
                running.decrementAndGet();
            }
        }

        Lease lease() {
            return await().pollDelay(Duration.ZERO).until(leases::poll, Objects::nonNull);
        }
    }

    private Lease held;

    /** Both claim at the same time, and both are acknowledged. */
    @BeforeEach
    void compete() {
        cluster.held = call -> call.writes(TOPIC);
        one.add(first);
        two.add(second);
        cluster.run(1_000);
        assertThat(cluster.calls).filteredOn(cluster.held).hasSize(2);
        cluster.held = call -> false;
        cluster.run(2_000);
        held = first.lease();
    }

    @AfterEach
    void stop() {
        one.close();
        two.close();
        cluster.run(100);
    }

    @Test
    void oneNodeWinsAndKeepsTheLease() {
        cluster.run(120_000);

        assertThat(held.isHeld()).isTrue();
        assertThat(second.leases).isEmpty();
        assertThat(cluster.values(TOPIC)).allMatch(lease -> lease.contains(" 1/"));
    }

    @Test
    void holderThatIsCutOffStopsBeforeTheNextBeginsAndItsLateWriteIsLost() {
        cluster.end(held.put("progress", "confirmed")).join();
        cluster.held = call -> call.from() == 1;
        CompletionStage<Void> late = held.put("progress", "late");

        cluster.run(Election.HOLD_MS);
        await().until(() -> first.running.get() == 0);
        assertThat(cluster.values(TOPIC)).noneMatch(lease -> lease.contains(" 2/"));
        cluster.run(Election.TAKE_OVER_MS - Election.HOLD_MS);
        Lease next = second.lease();
        cluster.held = call -> false;
        cluster.run(30_000);

        assertThat(next.epoch()).isEqualTo(held.epoch() + 1);
        assertThat(next.isHeld()).isTrue();
        assertThat(cluster.fault(late)).isInstanceOf(ProducerFencedException.class);
        assertThat(two.states().read("job")).isCompletedWithValue(Map.of("progress", "confirmed"));
    }

    @Test
    void nodeThatMissesTheRenewalsCannotTakeTheLease() {
        cluster.held = call -> call.from() == 2 && !call.writes(TOPIC);

        cluster.run(60_000);

        assertThat(held.isHeld()).isTrue();
        assertThat(cluster.values(TOPIC)).allMatch(lease -> lease.contains(" 1/"));
    }

    @Test
    void stoppedPluginHandsOverAtOnce() {
        one.remove(first);

        assertThat(first.running).hasValue(0);
        cluster.run(200);
        assertThat(second.lease().epoch()).isEqualTo(held.epoch() + 1);
        assertThat(cluster.fault(held.put("a", "b"))).isInstanceOf(ProducerFencedException.class);
    }

    @Test
    void brokerThatShutsDownHandsOver() {
        cluster.apply(new RegisterBrokerRecord().setBrokerId(1).setFenced(false).setInControlledShutdown(true));
        cluster.run(100);
        await().until(((TaskRun) held)::hasReturned);
        cluster.run(200);

        assertThat(second.lease().isHeld()).isTrue();
    }

    @Test
    void nextVersionOfThePluginWaitsForThePreviousOne() {
        two.remove(second);
        one.add(second);
        cluster.run(30_000);
        assertThat(held.isHeld()).isTrue();

        one.remove(first);
        cluster.run(200);

        assertThat(second.lease().epoch()).isEqualTo(held.epoch() + 1);
    }

    @Test
    void failedTaskRunsAgainAfterAPause() {
        two.remove(second);
        first.failures.release();
        await().until(((TaskRun) held)::hasReturned);

        cluster.run(Election.HOLD_MS - Election.RENEW_MS);
        assertThat(cluster.values(TOPIC)).allMatch(lease -> lease.startsWith(held.epoch() + " "));
        cluster.run(Election.HOLD_MS);

        assertThat(first.lease().epoch()).isEqualTo(held.epoch() + 1);
    }

    @Test
    void deletedTopicEndsTheLeaseAndTheEpochStillGrows() {
        two.remove(second);
        cluster.delete(TOPIC);
        cluster.run(100);
        await().until(((TaskRun) held)::hasReturned);
        cluster.run(5_000);

        assertThat(first.lease().epoch()).isGreaterThan(held.epoch());
    }
}
