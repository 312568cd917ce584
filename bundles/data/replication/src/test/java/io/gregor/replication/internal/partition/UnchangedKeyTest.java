package io.gregor.replication.internal.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.testing.Fake;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ScheduledFuture;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.InvalidUpdateVersionException;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.server.util.Scheduler;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.apache.kafka.storage.internals.log.LogDirFailureChannel;
import org.apache.kafka.storage.internals.log.ProducerStateManagerConfig;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.apache.kafka.storage.log.metrics.BrokerTopicStats;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnchangedKeyTest {
    private UnifiedLog log;

    @BeforeEach
    void open(@TempDir Path directory) throws IOException {
        log = UnifiedLog.create(
                Files.createDirectory(directory.resolve("t-0")).toFile(),
                new LogConfig(new Properties()),
                0,
                0,
                Fake.of(
                        Scheduler.class,
                        (proxy, method, arguments) -> Fake.of(ScheduledFuture.class, (future, called, with) -> true)),
                new BrokerTopicStats(),
                Time.SYSTEM,
                60_000,
                new ProducerStateManagerConfig(60_000, false),
                60_000,
                new LogDirFailureChannel(1),
                true,
                Optional.of(Uuid.randomUuid()));
    }

    @AfterEach
    void close() {
        log.close();
    }

    @Test
    void onlyARecordWithTheKeyFromTheOffsetOnIsAConflictEvenIfItIsNotCommitted() throws IOException {
        assertThat(passingOffsets("k")).containsExactly(0L);

        log.appendAsLeader(batch(1, "a", "k", "b"), 0);
        log.appendAsLeader(batch(1, "c"), 0);

        assertThat(passingOffsets("k")).containsExactly(2L, 3L, 4L);
        assertThat(passingOffsets("new")).containsExactly(0L, 1L, 2L, 3L, 4L);
    }

    @Test
    void segmentThatCompactionMayHaveTouchedProvesNothing() throws IOException {
        log.appendAsLeader(batch(1, "a", "b"), 0);
        log.roll();

        assertThat(passingOffsets("k")).containsExactly(2L);
    }

    @Test
    void writerThatIsTooFarBehindMustCatchUp() throws IOException {
        for (int count = 0; count < 10; count++) {
            log.appendAsLeader(batch(1_000_000, "a"), 0);
        }

        assertThat(passingOffsets("k")).startsWith(2L).endsWith(10L);
    }

    private Stream<Long> passingOffsets(String key) {
        return LongStream.rangeClosed(0, log.logEndOffset() + 1).boxed().filter(offset -> {
            try {
                UnchangedKey.require(log, batch(1, key), offset);
                return true;
            } catch (InvalidUpdateVersionException conflict) {
                return false;
            }
        });
    }

    private static MemoryRecords batch(int valueBytes, String... keys) {
        return MemoryRecords.withRecords(
                Compression.NONE,
                Stream.of(keys)
                        .map(key -> new SimpleRecord(Utils.utf8(key), new byte[valueBytes]))
                        .toArray(SimpleRecord[]::new));
    }
}
