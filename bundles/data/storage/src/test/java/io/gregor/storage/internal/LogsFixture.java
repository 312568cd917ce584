package io.gregor.storage.internal;

import io.gregor.internal.storage.IncompleteReplicas.Replica;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.MetadataProvenance;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/**
 * A cleanly stopped broker with two log directories. The second has ORDERS, with three records in a segment each. Owned
 * by the test's thread.
 */
abstract class LogsFixture {
    static final TopicIdPartition ORDERS = new TopicIdPartition(Uuid.randomUuid(), 0, "orders");

    /** The same name, after the topic was deleted and made again. */
    static final TopicIdPartition SUCCESSOR = new TopicIdPartition(Uuid.randomUuid(), 0, "orders");

    @TempDir
    Path home;

    TestLogs logs;
    Path folder;

    @BeforeEach
    void fill() throws Exception {
        logs = new TestLogs(home, directory -> {});
        folder = logs.path(1).resolve("orders-0");
        try (LogStore store = logs.open(2, Map.of())) {
            store.start(MetadataImage.EMPTY);
            append(create(store, ORDERS, 1), 3);
        }
    }

    /** Starts on the first so many directories, with this metadata. */
    LogStore start(int directories, MetadataImage image) throws Exception {
        LogStore store = logs.open(directories, Map.of());
        store.start(image);
        return store;
    }

    /** The incomplete replicas that a start finds. */
    List<Replica> incompleteAtStart(int directories, MetadataImage image) throws Exception {
        try (LogStore store = start(directories, image)) {
            return List.copyOf(store.incomplete().all());
        }
    }

    Uuid id(int directory) {
        return logs.ids().get(logs.path(directory).toString());
    }

    MetadataImage assigned(TopicIdPartition partition, int directory) {
        return assigned(partition, id(directory));
    }

    static MetadataImage assigned(TopicIdPartition partition, Uuid directory) {
        MetadataDelta delta =
                new MetadataDelta.Builder().setImage(MetadataImage.EMPTY).build();
        delta.replay(new TopicRecord().setName(partition.topic()).setTopicId(partition.topicId()));
        delta.replay(new PartitionRecord()
                .setTopicId(partition.topicId())
                .setPartitionId(partition.partition())
                .setReplicas(List.of(1))
                .setDirectories(List.of(directory))
                .setIsr(List.of(1))
                .setLeader(1));
        return delta.apply(MetadataProvenance.EMPTY);
    }

    UnifiedLog create(LogStore store, TopicIdPartition partition, int directory) throws IOException {
        return store.manager()
                .getOrCreateLog(
                        partition.topicPartition(),
                        true,
                        false,
                        Optional.of(partition.topicId()),
                        Optional.of(id(directory)));
    }

    /** Appends records, each to a segment of its own. */
    static void append(UnifiedLog log, int count) throws IOException {
        for (int i = 0; i < count; i++) {
            if (log.activeSegment().size() > 0) {
                log.roll();
            }
            log.appendAsLeader(MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[100])), 0);
        }
    }

    /** The bytes in the segments of the directory's stray logs. */
    long strayBytes(int directory) throws IOException {
        try (Stream<Path> files = Files.walk(logs.path(directory))) {
            return files.filter(file -> file.toString().matches(".*-stray/.*\\.log"))
                    .mapToLong(file -> file.toFile().length())
                    .sum();
        }
    }

    static long bytes(Path log) throws IOException {
        try (Stream<Path> files = Files.list(log)) {
            return files.filter(file -> file.toString().endsWith(".log"))
                    .mapToLong(file -> file.toFile().length())
                    .sum();
        }
    }

    /** Makes the next start recover, with this line in a checkpoint of the second directory. */
    void crashWith(String checkpoint, String line) throws IOException {
        Files.deleteIfExists(logs.path(1).resolve(".kafka_cleanshutdown"));
        Files.writeString(logs.path(1).resolve(checkpoint), "0\n1\n" + line + "\n");
    }
}
