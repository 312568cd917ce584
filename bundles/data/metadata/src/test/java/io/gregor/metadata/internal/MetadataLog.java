package io.gregor.metadata.internal;

import io.gregor.internal.resident.metadata.RaftState;
import io.gregor.shared.metadata.Recovery;
import io.gregor.testing.FakeNodeConfig;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.LeaderChangeMessage;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.apache.kafka.common.record.internal.FileRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.metadata.MetadataRecordSerde;
import org.apache.kafka.raft.Isolation;
import org.apache.kafka.raft.LogOffsetMetadata;
import org.apache.kafka.raft.RaftLog;
import org.apache.kafka.raft.ValidOffsetAndEpoch;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.snapshot.RecordsSnapshotWriter;

/**
 * A real metadata log, opened as a node opens it. Logs with the same {@code history} get the same bytes for the same
 * calls. Owned by the test thread.
 */
final class MetadataLog implements AutoCloseable {
    static final int RECOVERED_EPOCH = 1_000_000;

    private final Path directory;
    private final long history;
    private RaftState.Log opened;

    MetadataLog(Path directory, long history) {
        this.directory = directory;
        this.history = history;
        open("broker");
    }

    /** Opens it again after {@link #close}, on a node with this role in a quorum of one voter. */
    void open(String role) {
        opened = MetadataLogOpener.open(
                FakeNodeConfig.of(Map.of(
                        "log.dirs", directory.toString(), "process.roles", role, "controller.quorum.voters", "1@h:1")),
                "test");
    }

    RaftLog log() {
        return opened.log();
    }

    Path folder() {
        return opened.folder();
    }

    /** Appends the first batch of an epoch, and so many batches of one record. */
    MetadataLog epoch(int epoch, int batches) {
        log().appendAsLeader(
                        MemoryRecords.withLeaderChangeMessage(
                                log().endOffset().offset(),
                                history,
                                epoch,
                                ByteBuffer.allocate(256),
                                new LeaderChangeMessage()),
                        epoch);
        for (int i = 0; i < batches; i++) {
            SimpleRecord record = new SimpleRecord(history, new byte[10]);
            log().appendAsLeader(
                            MemoryRecords.withRecords(log().endOffset().offset(), Compression.NONE, epoch, record),
                            epoch);
        }
        return this;
    }

    /** Appends a batch with this record. */
    MetadataLog append(ApiMessage message) {
        ApiMessageAndVersion versioned = new ApiMessageAndVersion(message, (short) 0);
        ObjectSerializationCache cache = new ObjectSerializationCache();
        byte[] bytes = new byte[MetadataRecordSerde.INSTANCE.recordSize(versioned, cache)];
        MetadataRecordSerde.INSTANCE.write(versioned, cache, new ByteBufferAccessor(ByteBuffer.wrap(bytes)));
        int epoch = log().lastFetchedEpoch();
        log().appendAsLeader(
                        MemoryRecords.withRecords(
                                log().endOffset().offset(), Compression.NONE, epoch, new SimpleRecord(history, bytes)),
                        epoch);
        return this;
    }

    /** Makes this the log that a recovery begins from a copy with this end offset. */
    MetadataLog recoveredFrom(long endOffset) {
        return recoveredFrom(endOffset, RECOVERED_EPOCH);
    }

    MetadataLog recoveredFrom(long endOffset, int epoch) {
        OffsetAndEpoch id = new OffsetAndEpoch(endOffset + Recovery.OFFSET_MARGIN, epoch);
        try (var writer = new RecordsSnapshotWriter.Builder()
                .setRawSnapshotWriter(log().createNewSnapshotUnchecked(id).orElseThrow())
                .build(MetadataRecordSerde.INSTANCE)) {
            writer.freeze();
        }
        log().truncateToLatestSnapshot();
        return this;
    }

    MetadataLog commit() {
        log().updateHighWatermark(new LogOffsetMetadata(log().endOffset().offset()));
        return this;
    }

    /** Replaces all records by a snapshot. */
    MetadataLog compact() {
        commit();
        OffsetAndEpoch id = new OffsetAndEpoch(log().endOffset().offset(), log().lastFetchedEpoch());
        try (var writer = new RecordsSnapshotWriter.Builder()
                .setRawSnapshotWriter(log().createNewSnapshot(id).orElseThrow())
                .build(MetadataRecordSerde.INSTANCE)) {
            writer.freeze();
        }
        log().deleteBeforeSnapshot(id);
        return this;
    }

    /** Answers as the leader 100 in this epoch. */
    FetchResponseData answer(FetchRequestData request, int epoch) throws IOException {
        FetchRequestData.FetchPartition asked =
                request.topics().get(0).partitions().get(0);
        FetchResponseData.PartitionData answer = new FetchResponseData.PartitionData().setRecords(MemoryRecords.EMPTY);
        answer.setLogStartOffset(log().startOffset());
        answer.currentLeader().setLeaderId(100).setLeaderEpoch(epoch);
        ValidOffsetAndEpoch valid = log().validateOffsetAndEpoch(asked.fetchOffset(), asked.lastFetchedEpoch());
        OffsetAndEpoch end = valid.offsetAndEpoch();
        if (asked.lastFetchedEpoch() > asked.currentLeaderEpoch()) {
            answer.setErrorCode(Errors.INVALID_REQUEST.code());
        } else if (asked.currentLeaderEpoch() != epoch) {
            answer.setErrorCode(
                    (asked.currentLeaderEpoch() < epoch ? Errors.FENCED_LEADER_EPOCH : Errors.UNKNOWN_LEADER_EPOCH)
                            .code());
        } else if (valid.kind() == ValidOffsetAndEpoch.Kind.DIVERGING) {
            answer.divergingEpoch().setEpoch(end.epoch()).setEndOffset(end.offset());
        } else if (valid.kind() == ValidOffsetAndEpoch.Kind.SNAPSHOT) {
            answer.snapshotId().setEpoch(end.epoch()).setEndOffset(end.offset());
        } else if (log().read(asked.fetchOffset(), Isolation.UNCOMMITTED, request.maxBytes()).records
                instanceof FileRecords records) {
            ByteBuffer bytes = ByteBuffer.allocate(records.sizeInBytes());
            records.readInto(bytes, 0);
            answer.setRecords(MemoryRecords.readableRecords(bytes));
        }
        return new FetchResponseData()
                .setResponses(List.of(new FetchResponseData.FetchableTopicResponse().setPartitions(List.of(answer))));
    }

    @Override
    public void close() {
        Utils.closeQuietly(opened.scheduler()::shutdown, "scheduler");
        Utils.closeQuietly(opened.log(), "log");
        if (opened.lock() != null) {
            Utils.closeQuietly(opened.lock()::destroy, "lock");
        }
    }
}
