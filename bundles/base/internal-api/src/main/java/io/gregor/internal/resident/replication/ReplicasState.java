package io.gregor.internal.resident.replication;

import java.util.List;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.server.FetchManager;
import org.apache.kafka.server.partition.AssignmentState;
import org.apache.kafka.server.partition.PartitionState;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.jspecify.annotations.Nullable;

/**
 * What the logs and the metadata do not say about the partitions of a broker. The followers' positions are left out: their
 * next fetch brings them. Immutable; its parts are not.
 *
 * @param sessions the incremental fetch sessions (KIP-227)
 * @param image the last metadata that was applied to the partitions
 */
public record ReplicasState(List<Partition> partitions, FetchManager sessions, MetadataImage image) {
    /**
     * One partition.
     *
     * @param log null if it is offline, or has none yet
     * @param isr with the change that is proposed to the controller, which the high watermark must go on waiting for
     *
     */
    public record Partition(
            TopicIdPartition id,
            @Nullable UnifiedLog log,
            boolean isOffline,
            Leader leader,
            AssignmentState assignment,
            PartitionState isr,
            Upkeep upkeep) {}

    /**
     * The work on a log that was due or under way.
     *
     * @param isEpochUnwritten whether {@code leader-epoch-checkpoint} must be written before the next append
     * @param isMoving whether it is being copied to another directory, for which its cleaning is paused
     * @param isTiered whether it had remote storage, and {@code isCopied} whether segments were copied there
     */
    public record Upkeep(boolean isEpochUnwritten, boolean isMoving, boolean isTiered, boolean isCopied) {
        /** Reads the remote storage settings that the log has now. */
        public static Upkeep of(@Nullable UnifiedLog log, boolean isEpochUnwritten, boolean isMoving) {
            boolean isTiered = log != null && log.remoteLogEnabled();
            return new Upkeep(
                    isEpochUnwritten,
                    isMoving,
                    isTiered,
                    log != null && isTiered && !log.config().remoteLogCopyDisable());
        }
    }

    /**
     * The leader and the epochs. The partition epoch may be ahead of the metadata.
     *
     * @param epochStartOffset -1 unless {@code isLocal}
     * @param wasKnown whether the partition has had a leader since its log was opened
     */
    public record Leader(
            int id, int leaderEpoch, int partitionEpoch, boolean isLocal, long epochStartOffset, boolean wasKnown) {}
}
