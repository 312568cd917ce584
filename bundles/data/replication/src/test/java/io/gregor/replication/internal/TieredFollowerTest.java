package io.gregor.replication.internal;

import static io.gregor.replication.internal.TestRecords.idempotent;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.Map;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A new replica of a topic whose first records are in remote storage. */
class TieredFollowerTest extends FetcherFixture {
    @Override
    Map<String, String> brokerSettings() {
        return Map.of("remote.log.storage.system.enable", "true", "remote.log.manager.task.interval.ms", "20");
    }

    @BeforeEach
    void tier() {
        Map<String, String> tiered = Map.of("remote.storage.enable", "true", "local.retention.ms", "1");
        leader.configure(A, tiered);
        follower.configure(A, tiered);
        leader.produce((short) 1, A, idempotent(7, 0, "a"));
        leader.tier(A, "b");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void takesEpochsAndProducersFromRemoteStorageAndCopiesOnlyLocalRecords(int elections) {
        for (int i = 0; i < elections; i++) {
            elect();
        }
        produce(A, "z");
        follow(A);

        fetch(2);

        UnifiedLog log = follower.log(A);
        assertThat(content(follower, A)).isEqualTo((5 + elections) + "z");
        assertThat(List.of(log.logStartOffset(), log.localLogStartOffset(), log.highWatermark()))
                .containsExactly(0L, 2L, 3L);
        assertThat(log.leaderEpochCache().epochEntries())
                .isEqualTo(leader.log(A).leaderEpochCache().epochEntries());
        assertThat(log.activeProducersWithLastSequence()).containsEntry(7L, 0);
        assertThat(leader.remote().segments.reads).isEmpty();
    }

    // KIP-1023
    @ParameterizedTest
    @CsvSource({"true, 5z", "false, 5c 5z"})
    void skipsUploadedLocalSegmentsIfAskedTo(String enabled, String copied) {
        leader.fillSegment(A, "c");
        await().until(() -> leader.log(A).highestOffsetInRemoteStorage() == 2);
        produce(A, "z");
        openFetcher(Map.of("follower.fetch.last.tiered.offset.enable", enabled));
        follow(A);

        fetch(3);

        assertThat(content(follower, A)).isEqualTo(copied);
    }
}
