package io.gregor.replication.internal.damage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Lock;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.metadata.KRaftMetadataCache;
import org.apache.kafka.server.common.KRaftVersion;
import org.apache.kafka.server.util.KafkaScheduler;
import org.apache.kafka.storage.internals.log.CleanerConfig;
import org.apache.kafka.storage.internals.log.LogCleaner;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.apache.kafka.storage.internals.log.LogDirFailureChannel;
import org.apache.kafka.storage.internals.log.LogManager;
import org.apache.kafka.storage.internals.log.ProducerStateManagerConfig;
import org.apache.kafka.storage.log.metrics.BrokerTopicStats;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CleanerMarksTest {
    private static final TopicPartition A = new TopicPartition("a", 0);

    private final KafkaScheduler scheduler = new KafkaScheduler(1);
    private final BrokerTopicStats stats = new BrokerTopicStats(false);
    private LogManager logs;
    private CleanerMarks marks;

    @BeforeEach
    void markOnePartition(@TempDir File directory) throws Exception {
        logs = new LogManager(
                List.of(directory),
                List.of(),
                new KRaftMetadataCache(1, () -> KRaftVersion.KRAFT_VERSION_1),
                new LogConfig(Map.of()),
                new CleanerConfig(1, 1 << 20, 0.9, 1 << 16, 1 << 16, Double.MAX_VALUE, 60_000, true),
                1,
                Long.MAX_VALUE,
                60_000,
                60_000,
                300_000,
                900_000,
                new ProducerStateManagerConfig(86_400_000, false),
                600_000,
                scheduler,
                stats,
                new LogDirFailureChannel(1),
                Time.SYSTEM,
                false,
                30_000,
                LogCleaner::new);
        scheduler.startup();
        logs.startup(Set.of());
        String parent = logs.getOrCreateLog(A, Optional.empty()).parentDir();
        logs.cleaner().cleanerManager().markPartitionUncleanable(parent, A);
        marks = new CleanerMarks(logs);
    }

    @AfterEach
    void stop() throws Exception {
        scheduler.shutdown();
        logs.shutdown(3);
        stats.close();
    }

    @Test
    void removesAMark() {
        assertThat(marks.marked()).containsExactly(A);

        marks.remove(A);

        assertThat(marks.marked()).isEmpty();
    }

    @Test
    void respondsWhileTheCleanerHangsOnADisk() {
        marks.marked();
        Lock held = (Lock) CleanerMarks.field(logs.cleaner(), "lock");
        held.lock();
        try {
            assertThat(CompletableFuture.supplyAsync(marks::marked))
                    .succeedsWithin(Duration.ofMinutes(1))
                    .isEqualTo(Set.of(A));
        } finally {
            held.unlock();
        }
    }
}
