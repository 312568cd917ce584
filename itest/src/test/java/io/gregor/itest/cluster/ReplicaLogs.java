package io.gregor.itest.cluster;

import io.gregor.testkit.replica.Batch;
import io.gregor.testkit.replica.ReplicaComparison;
import io.gregor.testkit.replica.StoredReplica;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;

/** Reads and compares the replicas of a {@link Cluster} on disk. Owned by the test thread. */
public final class ReplicaLogs {
    private final Cluster cluster;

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
        return replica(broker, partition).batches(partition).toList();
    }

    /** The offset after a broker's last batch, or 0. */
    public long end(int broker, TopicPartition partition) {
        return replica(broker, partition).end(partition);
    }

    private StoredReplica replica(int broker, TopicPartition partition) {
        return new StoredReplica(directory(broker, partition)
                .map(Path::getParent)
                .orElse(cluster.spec(broker).logDirs().get(0)));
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
        List<StoredReplica> replicas = state.replicas().stream()
                .map(broker -> replica(broker, partition))
                .toList();
        new ReplicaComparison(replicas).assertSame(partition, start, highWatermark);
        return replica(state.leader(), partition)
                .batches(partition, start, highWatermark)
                .toList();
    }
}
