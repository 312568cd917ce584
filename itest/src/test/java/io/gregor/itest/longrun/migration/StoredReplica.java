package io.gregor.itest.longrun.migration;

import io.gregor.itest.longrun.Patience;
import io.gregor.itest.longrun.ReplicaComparison;
import io.gregor.itest.longrun.ReplicaComparison.Batch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;

/** Immutable. Reads the replicas in a data directory. A walk does not fill the first segment of any. */
record StoredReplica(Path data) implements ReplicaComparison.Replica {
    @Override
    public List<Batch> read(TopicPartition partition, long offset) {
        return Patience.until(this + " has partition=" + partition + " offset=" + offset)
                .until(() -> batches(partition, offset), batches -> !batches.isEmpty());
    }

    private List<Batch> batches(TopicPartition partition, long offset) throws IOException {
        byte[] segment = Files.readAllBytes(data.resolve(partition + "/00000000000000000000.log"));
        List<Batch> batches = new ArrayList<>();
        for (RecordBatch batch :
                MemoryRecords.readableRecords(ByteBuffer.wrap(segment)).batches()) {
            batch.ensureValid();
            if (batch.baseOffset() >= offset) {
                batches.add(new Batch(
                        batch.baseOffset(), batch.nextOffset(), batch.partitionLeaderEpoch(), batch.checksum()));
            }
        }
        return batches;
    }
}
