package io.gregor.transactions.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.internal.replication.Replicas;
import io.gregor.internal.resident.coordinator.CoordinatorWriter;
import io.gregor.testing.Fake;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.server.partition.PartitionListener;
import org.apache.kafka.storage.internals.log.ProducerStateManagerConfig;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.apache.kafka.storage.internals.log.VerificationGuard;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the coordinators' runtime learns about the high watermark of a real log. */
class CoordinatorWriterTest {
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);

    private final List<PartitionListener> watching = new ArrayList<>();
    private final List<Long> committed = new ArrayList<>();
    private boolean isLeader = true;
    private UnifiedLog log;
    private CoordinatorWriter writer;

    @BeforeEach
    void open(@TempDir Path directory) throws IOException {
        log = TestLog.open(directory, new ProducerStateManagerConfig(TestLog.EXPIRATION_MS, true));
        for (int i = 0; i < 3; i++) {
            log.appendAsLeader(MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[1])), 0);
        }
        Replicas replicas = Fake.of(Replicas.class, (proxy, method, arguments) -> switch (method.getName()) {
            case "log" -> Optional.of(log);
            case "isLeader" -> isLeader;
            case "watch" -> watching.add((PartitionListener) arguments[1]);
            default -> throw Fake.unexpected(method.getName());
        });
        writer = new CoordinatorWriter(replicas, CoordinatorWriter.ACKS_ALL);
    }

    @AfterEach
    void close() {
        log.close();
    }

    @Test
    void reportsAHighWatermarkThatMovedBetweenLoadingAndListening() throws IOException {
        log.updateHighWatermark(2);

        PartitionListener partition = listen();
        partition.onHighWatermarkUpdated(PARTITION, 1);
        partition.onHighWatermarkUpdated(PARTITION, 3);

        assertThat(committed).containsExactly(2L, 3L);
    }

    @Test
    void theHighWatermarkOfAnotherLeaderCommitsNothing() {
        PartitionListener partition = listen();
        partition.onHighWatermarkUpdated(PARTITION, 1);

        isLeader = false;
        partition.onHighWatermarkUpdated(PARTITION, 3);

        assertThat(committed).containsExactly(1L);
    }

    @Test
    void stateFromBeforeAnotherLeaderIsNeitherCommittedNorWritten() {
        PartitionListener partition = listen();

        partition.onBecomingFollower(PARTITION);
        partition.onHighWatermarkUpdated(PARTITION, 3);

        assertThat(committed).isEmpty();
        assertThatThrownBy(() -> writer.append(PARTITION, VerificationGuard.SENTINEL, MemoryRecords.EMPTY, (short) 0))
                .isInstanceOf(NotLeaderOrFollowerException.class);
    }

    private PartitionListener listen() {
        writer.registerListener(PARTITION, (partition, offset) -> committed.add(offset));
        return watching.get(0);
    }
}
