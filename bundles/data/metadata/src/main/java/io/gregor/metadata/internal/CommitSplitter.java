package io.gregor.metadata.internal;

import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.metadata.ConfigRecord;
import org.apache.kafka.common.metadata.RemoveTopicRecord;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.raft.Batch;
import org.apache.kafka.raft.BatchReader;
import org.apache.kafka.raft.LeaderAndEpoch;
import org.apache.kafka.raft.RaftClient;
import org.apache.kafka.raft.internals.MemoryBatchReader;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.apache.kafka.snapshot.SnapshotReader;

/**
 * Makes the metadata loader apply topic configs before it sees a later topic deletion. The loader builds one delta from
 * each commit, and Kafka's {@code ConfigurationsDelta} deletes a topic's configs only if the previous image had some.
 * After a restart, a new topic would otherwise get the retention of a deleted one of the same name. Owned by the Raft
 * thread.
 */
record CommitSplitter(RaftClient.Listener<ApiMessageAndVersion> loader)
        implements RaftClient.Listener<ApiMessageAndVersion> {
    @Override
    public void handleCommit(BatchReader<ApiMessageAndVersion> commit) {
        List<Batch<ApiMessageAndVersion>> part = new ArrayList<>();
        boolean hasConfigs = false;
        while (commit.hasNext()) {
            Batch<ApiMessageAndVersion> batch = commit.next();
            if (hasConfigs && has(batch, RemoveTopicRecord.class)) {
                loader.handleCommit(MemoryBatchReader.of(part, read -> {}));
                part = new ArrayList<>();
                hasConfigs = false;
            }
            part.add(batch);
            hasConfigs |= has(batch, ConfigRecord.class);
        }
        // Closing the commit tells Raft that all of it is applied.
        loader.handleCommit(part.isEmpty() ? commit : MemoryBatchReader.of(part, read -> commit.close()));
    }

    private static boolean has(Batch<ApiMessageAndVersion> batch, Class<? extends ApiMessage> type) {
        return batch.records().stream().anyMatch(record -> type.isInstance(record.message()));
    }

    @Override
    public void handleLoadSnapshot(SnapshotReader<ApiMessageAndVersion> snapshot) {
        loader.handleLoadSnapshot(snapshot);
    }

    @Override
    public void handleLoadBootstrap(SnapshotReader<ApiMessageAndVersion> snapshot) {
        loader.handleLoadBootstrap(snapshot);
    }

    @Override
    public void handleLeaderChange(LeaderAndEpoch leader) {
        loader.handleLeaderChange(leader);
    }

    @Override
    public void beginShutdown() {
        loader.beginShutdown();
    }
}
