package io.gregor.tools.recover;

import io.gregor.shared.metadata.Recovery;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.ProducerIdsRecord;
import org.apache.kafka.common.metadata.RegisterBrokerRecord;
import org.apache.kafka.common.metadata.RegisterControllerRecord;
import org.apache.kafka.image.writer.ImageWriter;
import org.apache.kafka.image.writer.ImageWriterOptions;
import org.apache.kafka.image.writer.RaftSnapshotWriter;
import org.apache.kafka.metadata.LeaderConstants;
import org.apache.kafka.metadata.LeaderRecoveryState;
import org.apache.kafka.metadata.MetadataRecordSerde;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.VoterSet;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.apache.kafka.server.common.KRaftVersion;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.snapshot.FileRawSnapshotWriter;
import org.apache.kafka.snapshot.RecordsSnapshotWriter;

/**
 * The snapshot with which a recovered quorum begins. The copy may lack the last changes, so the snapshot keeps no leader and no ISR, and
 * raises each number that the lost quorum may have given out meanwhile. Immutable.
 *
 * @param margins how many margins the offset rises by. The nodes of a replaced recovery follow only a quorum with more margins
 * @param voters the only voter of a dynamic quorum; empty for a static quorum
 */
record RecoveredSnapshot(MetadataCopy copy, int margins, RaisedNumbers raised, Optional<VoterSet> voters) {
    private static final int RECORDS_IN_BATCH = 100;

    OffsetAndEpoch id() {
        return new OffsetAndEpoch(copy.endOffset() + margins * Recovery.OFFSET_MARGIN, raised.epoch(copy.epoch()));
    }

    long nextProducerId() {
        return raised.nextProducerId(copy.image().producerIds().nextProducerId());
    }

    /** The file appears under its name only when it is whole and on the disk. */
    void writeInto(Path folder) {
        ImageWriter file = new RaftSnapshotWriter(
                new RecordsSnapshotWriter.Builder()
                        .setRawSnapshotWriter(FileRawSnapshotWriter.create(folder, id()))
                        .setLastContainedLogTimestamp(System.currentTimeMillis())
                        .setKraftVersion(
                                voters.isPresent() ? KRaftVersion.KRAFT_VERSION_1 : KRaftVersion.KRAFT_VERSION_0)
                        .setVoterSet(voters)
                        .setMaxBatchSizeBytes(KafkaRaftClient.MAX_BATCH_SIZE_BYTES)
                        .build(MetadataRecordSerde.INSTANCE),
                RECORDS_IN_BATCH);
        try (file) {
            copy.image().write(new Editor(file), new ImageWriterOptions.Builder(copy.image()).build());
        }
    }

    private final class Editor implements ImageWriter {
        private final ImageWriter file;

        Editor(ImageWriter file) {
            this.file = file;
        }

        @Override
        public void write(ApiMessageAndVersion record) {
            switch (record.message()) {
                // A controller registers again when it starts, and the last record has the next producer id.
                case RegisterControllerRecord _, ProducerIdsRecord _ -> {
                    return;
                }
                case RegisterBrokerRecord broker -> broker.setFenced(true).setInControlledShutdown(false);
                case PartitionRecord partition ->
                    partition
                            .setLeader(LeaderConstants.NO_LEADER)
                            .setLeaderRecoveryState(LeaderRecoveryState.RECOVERED.value())
                            .setIsr(List.of())
                            .setEligibleLeaderReplicas(null)
                            .setLastKnownElr(null)
                            .setLeaderEpoch(raised.epoch(partition.leaderEpoch()))
                            .setPartitionEpoch(raised.epoch(partition.partitionEpoch()));
                default -> {}
            }
            file.write(record);
        }

        @Override
        public void close(boolean isComplete) {
            file.write(
                    0,
                    new ProducerIdsRecord().setBrokerId(-1).setBrokerEpoch(-1).setNextProducerId(nextProducerId()));
            file.close(isComplete);
        }
    }
}
