package io.gregor.replication.internal;

import static io.gregor.replication.internal.MetadataRecords.partition;
import static io.gregor.replication.internal.MetadataRecords.topic;
import static io.gregor.replication.internal.TestRecords.records;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gregor.replication.internal.partition.BrokerContext;
import io.gregor.replication.internal.partition.Partitions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HighWatermarkCheckpointsTest {
    private static final TopicIdPartition ALONE = new TopicIdPartition(Uuid.randomUuid(), 0, "alone");

    @TempDir
    Path home;

    private TestBroker broker;
    private Path directory;
    private Path file;

    @BeforeEach
    void start() throws Exception {
        broker = new TestBroker(
                home,
                2,
                Map.of("replica.high.watermark.checkpoint.interval.ms", "20"),
                topic(ALONE),
                partition(ALONE, List.of(1), List.of(1)));
        broker.produce((short) 1, ALONE, records("a", "b"));
        directory = Path.of(broker.log(ALONE).parentDir());
        file = directory.resolve("replication-offset-checkpoint");
        await().until(() -> Files.exists(file) && Files.readString(file).contains("alone 0 2"));
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    @Test
    void theTargetOfAMoveHasTheHighWatermarkBeforeItServes() {
        Path target = home.resolve(directory.endsWith("logs0") ? "logs1" : "logs0");

        broker.replicas.moves().alter(Map.of(ALONE.topicPartition(), target.toString()));

        await().untilAsserted(() ->
                assertThat(target.resolve(file.getFileName())).content().contains("alone 0 2"));
    }

    @Test
    void nothingIsWrittenWhileNothingChanges() throws Exception {
        FileTime old = FileTime.fromMillis(1_000);
        Files.setLastModifiedTime(file, old);

        await().during(Duration.ofMillis(100))
                .until(() -> Files.getLastModifiedTime(file).equals(old));
    }

    @Test
    void aDirectoryThatIsGoneIsFoundOutWhileNothingChanges() throws Exception {
        assertThat(broker.hasFailed(directory)).isFalse();
        Path elsewhere = home.resolve("elsewhere");

        Files.move(directory, elsewhere);

        await().until(() -> broker.hasFailed(directory));
        Files.move(elsewhere, directory);
    }

    @Test
    void directoriesMayFailDuringACheckpoint() {
        BrokerContext context = broker.partition(ALONE).broker();
        Partitions none = new Partitions(context.metadata());
        AtomicReference<HighWatermarkCheckpoints> current =
                new AtomicReference<>(new HighWatermarkCheckpoints(context.logs(), none));

        CompletableFuture<Void> failures = CompletableFuture.runAsync(() -> {
            for (int i = 0; i < 5_000; i++) {
                HighWatermarkCheckpoints next = new HighWatermarkCheckpoints(context.logs(), none);
                current.getAndSet(next).forget(directory.toString());
            }
        });
        while (!failures.isDone()) {
            current.get().write();
        }

        assertThat(failures).isCompleted();
    }
}
