package io.gregor.internal.storage;

import java.util.Collection;
import java.util.Optional;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/** The replicas of this broker that lack records which they once had. Shared: any thread. */
public interface IncompleteReplicas {
    /** The offsets from the first to the end of the last segment of a log that has been deleted or shortened. */
    record Hole(long offset, long endOffset) {}

    /**
     * One incomplete replica.
     *
     * @param endOffset the replica is whole again if a start finds its log with at least this end offset; 0 if its log
     *     directory is gone, so that the end is unknown; {@link #COPYING} if no end offset can show that
     * @param hole present until the log is cut there, since fetching does not fill it
     */
    record Replica(TopicIdPartition id, long endOffset, Optional<Hole> hole) {
        /** The log is a copy that may not be finished. It is whole when the leader takes it into the ISR. */
        public static final long COPYING = -1;

        /** A replica that lacks records only at its end. */
        public Replica(TopicIdPartition id, long endOffset) {
            this(id, endOffset, Optional.empty());
        }

        /** What is known about the loss, for the operator. */
        public String evidence() {
            if (hole.isPresent()) {
                return "segment files are missing or shortened between offset="
                        + hole.get().offset() + " and endOffset=" + hole.get().endOffset();
            }
            if (endOffset == COPYING) {
                return "its log is an unfinished copy";
            }
            return endOffset == 0
                    ? "its log directory is not in log.dirs, or was emptied or formatted again"
                    : "its log is missing or ends before offset=" + endOffset + ", which it had reached";
        }
    }

    /** Whether all replicas are whole. */
    boolean isEmpty();

    /** The incomplete replicas, in no order. */
    Collection<Replica> all();

    /** The replica of this partition, if it is incomplete. */
    Optional<Replica> find(TopicIdPartition id);

    /** The hole in the log of this partition, if it has one. */
    default Optional<Hole> hole(Uuid topicId, TopicPartition partition) {
        return isEmpty()
                ? Optional.empty()
                : find(new TopicIdPartition(topicId, partition)).flatMap(Replica::hole);
    }

    /**
     * Adds or replaces replicas, and removes others. Blocks until that is on the disk.
     *
     * @throws StorageFaultException if the file cannot be written; nothing has changed then
     */
    void update(Collection<Replica> incomplete, Collection<TopicIdPartition> whole);
}
