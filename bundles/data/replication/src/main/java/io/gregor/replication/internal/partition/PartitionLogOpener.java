package io.gregor.replication.internal.partition;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import org.apache.kafka.common.DirectoryId;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.storage.internals.checkpoint.OffsetCheckpoints;
import org.apache.kafka.storage.internals.log.LogManager;
import org.apache.kafka.storage.internals.log.LogOffsetsListener;
import org.apache.kafka.storage.internals.log.UnifiedLog;

/** Opens or creates the log of a partition, in the directory that the metadata assigns. Immutable. */
record PartitionLogOpener(BrokerContext broker, TopicPartition topicPartition, Uuid topicId) {
    /**
     * Opens the log and restores its checkpointed high watermark.
     *
     * @param isNew whether the partition is new to this broker
     * @param directory the assigned directory; UNASSIGNED lets the broker choose
     */
    UnifiedLog open(boolean isNew, OffsetCheckpoints checkpoints, Uuid directory, LogOffsetsListener listener) {
        LogManager manager = broker.logs().manager();
        if (manager.getLog(topicPartition).isEmpty() && !mayBeIn(directory, manager)) {
            throw new KafkaStorageException("log of partition=" + topicPartition + " is not available on broker "
                    + broker.id() + ": it may be in an offline directory");
        }
        UnifiedLog opened = null;
        manager.initializingLog(topicPartition);
        try {
            opened = manager.getOrCreateLog(topicPartition, isNew, false, Optional.of(topicId), Optional.of(directory));
            opened.setLogOffsetsListener(listener);
            opened.updateHighWatermark(
                    checkpoints.fetch(opened.parentDir(), topicPartition).orElse(0L));
            return opened;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            manager.finishedInitializingLog(topicPartition, Optional.ofNullable(opened));
        }
    }

    /** If the assigned directory may be offline, it may hold the log, so no second log may be created elsewhere. */
    private static boolean mayBeIn(Uuid directory, LogManager manager) {
        return directory.equals(DirectoryId.UNASSIGNED)
                || manager.onlineLogDirId(directory)
                || !manager.hasOfflineLogDirs();
    }
}
