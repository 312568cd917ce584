package io.gregor.internal.storage;

import java.util.Collection;
import java.util.Optional;
import org.apache.kafka.common.TopicIdPartition;

/** The replicas of this broker that lack records which they once had. Shared: any thread may read; one at a time changes. */
public interface IncompleteReplicas {
    /**
     * One incomplete replica.
     *
     * @param endOffset the replica is whole again if a start finds its log with at least this end offset; 0 if its log
     *     directory is gone, so that the end is unknown; {@link #COPYING} if no end offset can show that
     */
    record Replica(TopicIdPartition id, long endOffset) {
        /** The log is a copy that may not be finished. It is whole when the leader takes it into the ISR. */
        public static final long COPYING = -1;

        /** What is known about the loss, for the operator. */
        public String evidence() {
            if (endOffset == COPYING) {
                return "its log is an unfinished copy";
            }
            return endOffset == 0
                    ? "its log directory is not in log.dirs, or was formatted again"
                    : "its log is missing or ends before offset=" + endOffset + ", which it had reached";
        }
    }

    /** Whether all replicas are whole. */
    boolean isEmpty();

    /** The incomplete replicas, in no order. */
    Collection<Replica> all();

    /** The replica of this partition, if it is incomplete. */
    Optional<Replica> find(TopicIdPartition id);

    /**
     * Adds or replaces replicas, and removes others. Blocks until that is on the disk.
     *
     * @throws StorageFaultException if the file cannot be written; nothing has changed then
     */
    void update(Collection<Replica> incomplete, Collection<TopicIdPartition> whole);
}
