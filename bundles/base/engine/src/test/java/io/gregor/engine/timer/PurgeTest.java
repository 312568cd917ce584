package io.gregor.engine.timer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.server.purgatory.DelayedOperation;
import org.apache.kafka.server.purgatory.DelayedOperationPurgatory;
import org.apache.kafka.server.purgatory.TopicPartitionOperationKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A purgatory on a {@link TicklessTimer} forgets completed operations long before their deadlines. */
class PurgeTest {
    private static final List<TopicPartitionOperationKey> IDLE = List.of(new TopicPartitionOperationKey("idle", 0));

    private static final class Waiting extends DelayedOperation {
        Waiting() {
            super(Duration.ofDays(20).toMillis());
        }

        @Override
        public boolean tryComplete() {
            return false;
        }

        @Override
        public void onComplete() {}

        @Override
        public void onExpiration() {}
    }

    /** Remote storage has 0, DeleteRecords 1, and Produce, Fetch and ShareFetch 1000. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 1000})
    void keepsLittleMoreThanThePurgeInterval(int interval) throws Exception {
        TicklessTimer timer = TicklessTimer.ofPurgatory("purged", interval);
        var purgatory = new DelayedOperationPurgatory<Waiting>("purged", timer, 1, interval, true, true);
        int allowed = interval + interval / 5 + 3; // the operations that overlap with a turn of the reaper
        try {
            for (int round = 0; round < 3; round++) {
                for (int i = 0; i < allowed + 2; i++) {
                    Waiting operation = new Waiting();
                    purgatory.tryCompleteElseWatch(operation, IDLE);
                    operation.forceComplete();
                }

                await().atMost(Duration.ofMinutes(1)).until(() -> purgatory.watched() <= allowed);
                assertThat(purgatory.numDelayed()).isZero();
            }
        } finally {
            timer.wake();
            purgatory.shutdown();
        }
    }

    @Test
    void reaperSleepsAgainWhenNoOperationComes() throws Exception {
        TicklessTimer timer = TicklessTimer.ofPurgatory("idle", 0);
        timer.add(new Waiting());
        assertThat(timer.advanceClock(1)).isTrue();

        CompletableFuture<Boolean> turn = new CompletableFuture<>();
        Thread reaper = new Thread(() -> {
            try {
                turn.complete(timer.advanceClock(1));
            } catch (InterruptedException e) {
                turn.completeExceptionally(e);
            }
        });
        reaper.start();
        reaper.join(300);

        assertThat(turn).isNotDone();
        timer.wake();
        reaper.join();
        timer.close();
    }
}
