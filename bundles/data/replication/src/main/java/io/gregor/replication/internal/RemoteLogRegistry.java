package io.gregor.replication.internal;

import java.lang.invoke.MethodHandles;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentMap;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.server.log.remote.TopicPartitionLog;
import org.apache.kafka.server.log.remote.storage.RemoteLogManager;
import org.jspecify.annotations.Nullable;

/**
 * The partitions that Kafka's remote log manager knows. It keeps their topic ids by name, in a private map, and gives up
 * a name only together with the partition's segment metadata. A deletion needs that metadata for longer than the name is
 * its own, so this class separates the two. Shared: any thread. The lock is the manager, because a deletion of the
 * previous version of this bundle may still run.
 */
final class RemoteLogRegistry {
    private final RemoteLogManager manager;
    private final Map<TopicPartition, Uuid> idsByName;

    @SuppressWarnings("unchecked")
    RemoteLogRegistry(RemoteLogManager manager) {
        this.manager = manager;
        try {
            idsByName = (Map<TopicPartition, Uuid>)
                    MethodHandles.privateLookupIn(RemoteLogManager.class, MethodHandles.lookup())
                            .findVarHandle(RemoteLogManager.class, "topicIdByPartitionMap", ConcurrentMap.class)
                            .get(manager);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("this version of Kafka has no RemoteLogManager.topicIdByPartitionMap", e);
        }
    }

    /** Starts the tasks of these roles, and lets the metadata plugin load the partitions. */
    void register(Set<TopicPartitionLog> leaders, Set<TopicPartitionLog> followers, Map<String, Uuid> topicIds) {
        synchronized (manager) {
            manager.onLeadershipChange(leaders, followers, topicIds);
        }
    }

    boolean contains(TopicPartition name) {
        return idsByName.containsKey(name);
    }

    /** Frees the name of a partition whose tasks are cancelled. Returns the partition that had it; null if none had. */
    @Nullable
    TopicIdPartition freeName(TopicPartition name) {
        Uuid id = idsByName.remove(name);
        return id == null ? null : new TopicIdPartition(id, name);
    }

    /** Lets the metadata plugin drop a partition whose name was freed, unless it has been registered again. */
    void release(TopicIdPartition partition) {
        synchronized (manager) {
            if (!partition.topicId().equals(idsByName.get(partition.topicPartition()))) {
                manager.remoteLogMetadataManager().onStopPartitions(Set.of(partition));
            }
        }
    }
}
