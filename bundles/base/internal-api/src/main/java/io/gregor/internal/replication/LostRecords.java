package io.gregor.internal.replication;

import io.gregor.internal.storage.IncompleteReplicas;
import java.util.Collection;
import java.util.List;
import org.apache.kafka.common.TopicIdPartition;

/**
 * Lets the operator decide on this broker's incomplete replicas that have no leader to copy from. The replication bundle
 * registers this service, with the property {@code role}, after it has applied the first metadata image. Shared: any
 * thread.
 */
public interface LostRecords {
    /** The incomplete replicas whose partitions are offline, sorted by name. */
    List<IncompleteReplicas.Replica> waiting();

    /**
     * Declares these replicas whole as they are, so that the controller may elect them. The other replicas then drop
     * what these lack. Skips those that no longer wait. Blocks while a metadata change is applied.
     *
     * @param user who has decided, for the log
     */
    void accept(Collection<TopicIdPartition> replicas, String user);
}
