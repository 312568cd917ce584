package io.gregor.internal.replication;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;

/**
 * Moves partitions between the log directories of this broker (KIP-113, KIP-858). The replication bundle registers this
 * service, with the property {@code role}, after it has applied the first metadata image. Shared: any thread.
 */
public interface LogDirMoves {
    /**
     * The progress of one move. The current log is copied to a future log in another directory. The future log replaces
     * it once it has caught up and the controller has confirmed the new directory.
     *
     * @param from the absolute path of the current log's directory
     * @param to the absolute path of the future log's directory
     * @param copiedOffset the end offset of the future log
     * @param endOffset the end offset of the current log
     * @param state {@code COPYING}, {@code ASSIGNING} (waiting for the controller), {@code CONFIRMED} or
     *     {@code FAILED}
     */
    record Move(TopicPartition partition, String from, String to, long copiedOffset, long endOffset, String state) {}

    /**
     * Starts moving partitions to other directories. Requesting a partition's current directory cancels its move. A
     * partition that is not on this broker yet will be created in the requested directory. Creates directories on the
     * calling thread, but does not wait for the copy.
     *
     * @param directories the absolute path of the target directory by partition
     * @return the result by partition, in request order: NONE, INVALID_TOPIC_EXCEPTION for a name that is too long,
     *     LOG_DIR_NOT_FOUND for an unknown directory, KAFKA_STORAGE_ERROR for a failed directory, REPLICA_NOT_AVAILABLE
     *     for a partition that is not on this broker
     */
    Map<TopicPartition, Errors> alter(Map<TopicPartition, String> directories);

    /** The moves that are in progress or have failed. */
    List<Move> moves();
}
