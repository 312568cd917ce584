package io.gregor.itest.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;

/** Reads and compares the replicas of a {@link Cluster} on disk. Owned by the test thread. */
public final class ReplicaLogs {
    private final Cluster cluster;

    /** A batch of a log. Its checksum covers all but the base offset and the leader epoch. */
    public record Batch(long baseOffset, long lastOffset, int leaderEpoch, long checksum) {}

    ReplicaLogs(Cluster cluster) {
        this.cluster = cluster;
    }

    /** The directory of a broker's replica; not that of a future or a deleted one. */
    public Optional<Path> directory(int broker, TopicPartition partition) {
        return cluster.spec(broker).logDirs().stream()
                .map(logDir -> logDir.resolve(partition.toString()))
                .filter(Files::isDirectory)
                .findFirst();
    }

    /** The whole batches that a broker has; none if it has no replica. */
    public List<Batch> batches(int broker, TopicPartition partition) {
        File[] segments = directory(broker, partition)
                .map(directory -> directory.toFile().listFiles((parent, name) -> name.endsWith(".log")))
                .orElse(new File[0]);
        return Stream.of(segments)
                .sorted()
                .flatMap(segment -> batchesOf(segment).stream())
                .toList();
    }

    private static List<Batch> batchesOf(File segment) {
        try {
            List<Batch> batches = new ArrayList<>();
            ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(segment.toPath()));
            for (RecordBatch batch : MemoryRecords.readableRecords(bytes).batches()) {
                batch.ensureValid();
                batches.add(new Batch(
                        batch.baseOffset(), batch.lastOffset(), batch.partitionLeaderEpoch(), batch.checksum()));
            }
            return batches;
        } catch (NoSuchFileException deletedMeanwhile) {
            return List.of();
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
    }

    /** The offset after a broker's last batch, or 0. */
    public long end(int broker, TopicPartition partition) {
        return batches(broker, partition).stream()
                .mapToLong(batch -> batch.lastOffset() + 1)
                .max()
                .orElse(0);
    }

    /**
     * Waits for a full ISR, then asserts that all replicas have the same batches from the log start offset to the high
     * watermark. Not for logs that were compacted. Returns the batches.
     */
    public List<Batch> assertSame(TopicPartition partition) {
        return assertSameFrom(partition, cluster.topics().offset(partition, OffsetSpec.earliest()));
    }

    /** Like {@link #assertSame}, from this offset on. */
    public List<Batch> assertSameFrom(TopicPartition partition, long start) {
        PartitionState state = cluster.topics().awaitFullIsr(partition);
        long highWatermark = cluster.topics().offset(partition, OffsetSpec.latest());
        List<Batch> expected = between(state.leader(), partition, start, highWatermark);
        if (start < highWatermark) {
            assertThat(expected).as("%s at its leader", partition).last().returns(highWatermark - 1, Batch::lastOffset);
        }
        for (int broker : state.replicas()) {
            if (broker != state.leader()) {
                List<Batch> actual = between(broker, partition, start, highWatermark);
                int first = Math.max(0, Arrays.mismatch(actual.toArray(), expected.toArray()));
                assertThat(actual.stream().skip(first).findFirst())
                        .as(
                                "first batch of %s in which broker %d differs from its leader; %s",
                                partition, broker, state)
                        .isEqualTo(expected.stream().skip(first).findFirst());
            }
        }
        return expected;
    }

    private List<Batch> between(int broker, TopicPartition partition, long start, long end) {
        return batches(broker, partition).stream()
                .filter(batch -> batch.lastOffset() >= start && batch.baseOffset() < end)
                .toList();
    }
}
