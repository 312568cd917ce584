package io.gregor.replication.internal;

import static io.gregor.replication.internal.MetadataRecords.partition;
import static io.gregor.replication.internal.MetadataRecords.topic;

import io.gregor.internal.replication.ReplicaProblem;
import io.gregor.internal.replication.Replicas;
import io.gregor.replication.internal.damage.Healer;
import io.gregor.replication.internal.damage.OtherReplicas;
import io.gregor.replication.internal.partition.BrokerContext;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.FileRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.metadata.KRaftMetadataCache;
import org.apache.kafka.server.storage.log.FetchPartitionData;
import org.apache.kafka.storage.internals.log.LogFileUtils;
import org.apache.kafka.storage.internals.log.LogSegment;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/**
 * Replicas of one partition with real logs, each with a healer that the test steps. Every test broker takes itself for
 * broker 1, and the others for brokers 2 and 3. Owned by the test's thread.
 */
abstract class HealerFixture {
    static final TopicIdPartition A = new TopicIdPartition(Uuid.randomUuid(), 0, "a");
    static final int BATCHES = 30;
    static final int SEGMENT_BATCHES = 10;
    static final int BATCH_BYTES = batch(0).sizeInBytes();

    @TempDir
    Path home;

    final List<Copy> copies = new ArrayList<>();

    /** One replica. Its log has one record in each batch, in three segments of which the last is active. */
    final class Copy implements OtherReplicas {
        final Path directory = home.resolve("copy" + copies.size());
        TestBroker broker;
        Healer healer;
        boolean isDown;
        Runnable beforeRead = () -> {};
        Runnable beforeAsking = () -> {};

        void start() throws Exception {
            broker = new TestBroker(directory, 1, topic(A), partition(A, List.of(1, 2, 3), List.of(1, 2, 3)));
            BrokerContext context = broker.partition(A).broker();
            healer = new Healer(
                    broker.replicas.partitions(),
                    broker.replicas.suspects(),
                    context.logs().manager(),
                    ((KRaftMetadataCache) context.metadata())::currentImage,
                    this,
                    broker.clock);
        }

        void restart() throws Exception {
            broker.close();
            start();
            log().updateHighWatermark(log().logEndOffset());
        }

        UnifiedLog log() {
            return broker.log(A);
        }

        Path file(long offset) {
            return LogFileUtils.logFile(log().dir(), offset - offset % SEGMENT_BATCHES)
                    .toPath();
        }

        /** Flips the bits of a mask in one byte of a batch. */
        void flip(long offset, int index, int mask) throws IOException {
            byte[] all = Files.readAllBytes(file(offset));
            write(offset, index, new byte[] {(byte) (all[position(offset) + index] ^ mask)});
        }

        void flipValue(long offset) throws IOException {
            flip(offset, BATCH_BYTES - 3, 1);
        }

        void write(long offset, int index, byte[] bytes) throws IOException {
            try (FileChannel channel = FileChannel.open(file(offset), StandardOpenOption.WRITE)) {
                channel.write(ByteBuffer.wrap(bytes), position(offset) + index);
            }
        }

        private int position(long offset) {
            return (int) (offset % SEGMENT_BATCHES) * BATCH_BYTES;
        }

        /** All segments, as they are on the disk. */
        byte[] bytes() throws IOException {
            var all = new ByteArrayOutputStream();
            for (LogSegment segment : log().logSegments()) {
                all.write(Files.readAllBytes(segment.log().file().toPath()));
            }
            return all.toByteArray();
        }

        List<String> files(String part) {
            return Stream.of(log().dir().list())
                    .filter(name -> name.contains(part))
                    .sorted()
                    .toList();
        }

        /** Lets all that waits become due, and works until nothing is. */
        void work() {
            broker.clock.skip(30_000);
            for (int i = 0; i < 100; i++) {
                if (healer.step() > 0) {
                    return;
                }
            }
            throw new AssertionError("the healer does not come to rest");
        }

        List<Long> verify() {
            var result = healer.verify(broker.partition(A));
            work();
            return result.getNow(null).damagedOffsets();
        }

        List<ReplicaProblem> problems() {
            List<ReplicaProblem> found = new ArrayList<>();
            healer.report((partition, problem) -> found.add(problem));
            return found;
        }

        private Optional<Copy> other(int brokerId) {
            return copies.stream().filter(one -> one != this).skip(brokerId - 2).findFirst();
        }

        @Override
        public MemoryRecords read(int brokerId, TopicIdPartition partition, long offset) throws IOException {
            beforeRead.run();
            Copy other = other(brokerId).filter(one -> !one.isDown).orElseThrow(() -> new IOException("is down"));
            FetchPartitionData data = other.broker.fetch(new Replicas.PartitionFetch(
                    partition,
                    new FetchRequest.PartitionData(
                            partition.topicId(), offset, -1, 3 * BATCH_BYTES + 20, Optional.empty())));
            if (data.error != Errors.NONE) {
                throw new IOException("responds with " + data.error);
            }
            if (data.records instanceof FileRecords file) {
                ByteBuffer bytes = ByteBuffer.allocate(file.sizeInBytes());
                file.readInto(bytes, 0);
                return MemoryRecords.readableRecords(bytes);
            }
            return (MemoryRecords) data.records;
        }

        @Override
        public boolean isHealing(int brokerId, TopicIdPartition partition) {
            beforeAsking.run();
            return other(brokerId).stream()
                    .flatMap(one -> one.problems().stream())
                    .anyMatch(problem -> problem.kind() == ReplicaProblem.Kind.HEALING);
        }

        @Override
        public void disconnect() {}
    }

    static MemoryRecords batch(int offset) {
        byte[] value = "%0100d".formatted(offset).getBytes(StandardCharsets.UTF_8);
        return MemoryRecords.withRecords(
                Compression.NONE, new SimpleRecord(TestRecords.START_MS, new byte[] {(byte) (offset % 2)}, value));
    }

    Copy copy() throws Exception {
        return copy(5, offset -> true);
    }

    /** A replica that has only some of the offsets, as after compaction. */
    Copy copy(int epoch, IntPredicate has) throws Exception {
        Copy copy = new Copy();
        copies.add(copy);
        copy.start();
        copy.log().leaderEpochCache().clearAndFlush();
        for (int offset = 0; offset < BATCHES; offset++) {
            if (offset > 0 && offset % SEGMENT_BATCHES == 0) {
                copy.log().roll(Optional.of((long) offset));
            }
            if (has.test(offset)) {
                MemoryRecords records = batch(offset);
                records.buffer().putLong(0, offset).putInt(12, epoch);
                copy.log().appendAsFollower(records, epoch);
            }
        }
        copy.log().updateHighWatermark(copy.log().logEndOffset());
        return copy;
    }

    static List<Long> offsets(Copy copy) throws IOException {
        List<Long> offsets = new ArrayList<>();
        MemoryRecords.readableRecords(ByteBuffer.wrap(copy.bytes()))
                .batches()
                .forEach(batch -> offsets.add(batch.baseOffset()));
        return offsets;
    }

    @AfterEach
    void stop() {
        copies.forEach(copy -> copy.broker.close());
    }
}
