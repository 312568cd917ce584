package io.gregor.itest.faults.run;

import io.gregor.itest.longrun.ReplicaComparison.Batch;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.Utils;

/** Immutable. Compares the replicas of a partition on disk, holding one segment of each in memory. */
record StoredPartition(
        TopicPartition partition, List<Path> logDirs, long startOffset, long highWatermark, boolean isTiered) {
    /** Returns the number of batches. Throws if replicas differ, are corrupt, or end below the high watermark. */
    long compare() {
        boolean hasSnapshots = partition.equals(Topic.CLUSTER_METADATA_TOPIC_PARTITION);
        long from = logDirs.stream()
                .mapToLong(hasSnapshots || isTiered ? this::deletedUpTo : this::compactedUpTo)
                .reduce(startOffset, Math::max);
        List<Iterator<Batch>> replicas =
                logDirs.stream().map(logDir -> batches(logDir, from)).toList();
        long count = 0;
        for (long offset = from; offset < highWatermark; count++) {
            List<Batch> batches = replicas.stream()
                    .map(replica -> replica.hasNext() ? replica.next() : null)
                    .toList();
            Batch first = batches.get(0);
            if (first == null
                    || first.baseOffset() > offset
                    || !batches.stream().allMatch(first::equals)) {
                throw new IllegalStateException("partition=%s offset=%s highWatermark=%s: %s have %s"
                        .formatted(partition, offset, highWatermark, logDirs, batches));
            }
            offset = first.nextOffset();
        }
        return count;
    }

    /** Each replica compacts at its own time. */
    private long compactedUpTo(Path logDir) {
        Path checkpoint = logDir.resolve("cleaner-offset-checkpoint");
        String prefix = partition.topic() + " " + partition.partition() + " ";
        return (Files.exists(checkpoint) ? Utils.utf8(read(checkpoint)) : "")
                .lines()
                .filter(line -> line.startsWith(prefix))
                .mapToLong(line -> Long.parseLong(line.substring(prefix.length())))
                .findFirst()
                .orElse(0);
    }

    /** Each node deletes the segments before its snapshot, or those in remote storage, at its own time. */
    private long deletedUpTo(Path logDir) {
        return segments(logDir).stream()
                .mapToLong(segment -> Long.parseLong(segment.getName().replace(".log", "")))
                .findFirst()
                .orElse(0);
    }

    private List<File> segments(Path logDir) {
        File[] segments =
                logDir.resolve(partition.toString()).toFile().listFiles((parent, name) -> name.endsWith(".log"));
        return Stream.ofNullable(segments).flatMap(Stream::of).sorted().toList();
    }

    private Iterator<Batch> batches(Path logDir, long from) {
        return segments(logDir).stream()
                .flatMap(segment -> batchesOfSegment(segment.toPath(), from).stream())
                .iterator();
    }

    private List<Batch> batchesOfSegment(Path segment, long from) {
        List<Batch> batches = new ArrayList<>();
        for (RecordBatch batch :
                MemoryRecords.readableRecords(ByteBuffer.wrap(read(segment))).batches()) {
            if (batch.nextOffset() > from && batch.baseOffset() < highWatermark) {
                if (!batch.isValid()) {
                    throw new IllegalStateException("corrupt batch: offset=" + batch.baseOffset() + " file=" + segment);
                }
                batches.add(new Batch(
                        batch.baseOffset(), batch.nextOffset(), batch.partitionLeaderEpoch(), batch.checksum()));
            }
        }
        return batches;
    }

    private static byte[] read(Path file) {
        try {
            return Files.readAllBytes(file);
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
    }
}
