package io.gregor.replication.internal;

import static io.gregor.replication.internal.MetadataRecords.change;
import static io.gregor.replication.internal.TestRecords.records;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Lock;
import org.apache.kafka.common.TopicIdPartition;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Both followers of both partitions have stalled. */
class FollowerChecksTest extends LeaderFixture {
    private static final Duration LIMIT = Duration.ofMinutes(1);

    @BeforeEach
    void stallTheFollowers() {
        broker.produce(ONE, FIRST, records("a"));
        broker.produce(ONE, SECOND, records("a"));
        broker.clock.skip(2L * MAX_LAG_MS);
    }

    /** Runs the check on another thread, while this one holds what a hanging append holds. */
    private void whileAnAppendHangs(TopicIdPartition hung, Runnable check) {
        Lock append = broker.partition(hung).readLock();
        append.lock();
        try {
            assertThat(CompletableFuture.runAsync(check)).succeedsWithin(LIMIT);
        } finally {
            append.unlock();
        }
    }

    @Test
    void anIsrShrinksWhileAMetadataChangeIsApplied() {
        Thread loader = new Thread(() -> broker.apply(change(SECOND).setIsr(List.of(1, 2))));

        whileAnAppendHangs(SECOND, () -> {
            loader.start();
            await().atMost(LIMIT).until(() -> loader.getState() == Thread.State.WAITING);
            broker.replicas.checkFollowers();
        });

        assertThat(proposals()).containsExactly(Set.of(1));
        await().atMost(LIMIT).until(() -> !loader.isAlive());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anIsrShrinksWhileAnAppendToAnotherPartitionHangs(boolean isFirstHung) {
        whileAnAppendHangs(isFirstHung ? FIRST : SECOND, broker.replicas::checkFollowers);

        assertThat(proposals()).containsExactly(Set.of(1));
    }

    @Test
    void thePartitionThatWasPassedOverShrinksAtTheNextCheck() {
        broker.apply(change(SECOND).setIsr(List.of(1)));
        whileAnAppendHangs(FIRST, broker.replicas::checkFollowers);
        assertThat(proposals()).isEmpty();

        broker.replicas.checkFollowers();

        assertThat(proposals()).containsExactly(Set.of(1));
    }

    @Test
    void aChangeOfBrokersOrSettingsDoesNotWaitForAPartitionThatHangs() {
        Lock hung = broker.partition(FIRST).writeLock();
        hung.lock();
        try {
            assertThat(CompletableFuture.runAsync(() -> {
                        broker.replicas.brokersChanged();
                        broker.replicas.settingsChanged(Set.of("other"));
                    }))
                    .succeedsWithin(LIMIT);
        } finally {
            hung.unlock();
        }
    }
}
