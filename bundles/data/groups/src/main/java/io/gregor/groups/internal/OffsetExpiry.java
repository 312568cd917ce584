package io.gregor.groups.internal;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRecord;
import org.apache.kafka.coordinator.common.runtime.CoordinatorResult;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRuntime;
import org.apache.kafka.coordinator.group.Group;
import org.apache.kafka.coordinator.group.GroupCoordinatorConfig;
import org.apache.kafka.coordinator.group.GroupCoordinatorService;
import org.apache.kafka.coordinator.group.GroupCoordinatorShard;
import org.apache.kafka.coordinator.group.GroupMetadataManager;
import org.apache.kafka.coordinator.group.OffsetMetadataManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Expires offsets and groups as {@link GroupCoordinatorShard#cleanupGroupMetadata} does, but in steps. That method holds
 * the tombstones of a whole partition at once, for which a full heap has no room. This needs private fields. Immutable.
 */
public final class OffsetExpiry {
    private static final Logger LOGGER = LoggerFactory.getLogger(GroupCoordinatorService.class);
    private static final String EVENT = "expire-offsets";
    private static final int RECORDS_IN_STEP = 1000;
    private static final int GROUPS_IN_STEP = 5000;

    private final CoordinatorRuntime<GroupCoordinatorShard, CoordinatorRecord> runtime;
    private final GroupCoordinatorConfig config;

    /** Fails if this version of Kafka lacks the field. */
    @SuppressWarnings("unchecked")
    public OffsetExpiry(GroupCoordinatorService coordinator, GroupCoordinatorConfig config) {
        this.runtime = (CoordinatorRuntime<GroupCoordinatorShard, CoordinatorRecord>)
                field(GroupCoordinatorService.class, coordinator, "runtime");
        this.config = config;
    }

    /** Goes through the partitions, one after the other. What fails is left to the next check. */
    public CompletableFuture<Void> run() {
        CompletableFuture<Void> all = CompletableFuture.completedFuture(null);
        for (TopicPartition partition : runtime.activeCoordinators()) {
            all = all.thenCompose(previous -> groupIds(partition))
                    .thenCompose(ids -> expire(partition, ids))
                    .exceptionally(fault -> {
                        LOGGER.debug("offsets are not expired: partition={}", partition, fault);
                        return null;
                    });
        }
        return all;
    }

    private CompletableFuture<Iterator<String>> groupIds(TopicPartition partition) {
        return runtime.scheduleWriteOperation(
                EVENT,
                partition,
                shard -> new CoordinatorResult<>(
                        List.of(), List.copyOf(groups(shard).groupIds()).iterator()));
    }

    /** A step is committed, and so has freed its heap, before the next begins. */
    private CompletableFuture<Void> expire(TopicPartition partition, Iterator<String> ids) {
        if (!ids.hasNext()) {
            return CompletableFuture.completedFuture(null);
        }
        return runtime.scheduleWriteOperation(EVENT, partition, shard -> step(shard, ids))
                .thenCompose(written -> expire(partition, ids));
    }

    private CoordinatorResult<Void, CoordinatorRecord> step(GroupCoordinatorShard shard, Iterator<String> ids) {
        GroupMetadataManager groups = groups(shard);
        var offsets = (OffsetMetadataManager) field(GroupCoordinatorShard.class, shard, "offsetMetadataManager");
        List<CoordinatorRecord> records = new ArrayList<>();
        for (int seen = 0; seen < GROUPS_IN_STEP && records.size() < RECORDS_IN_STEP && ids.hasNext(); seen++) {
            String id = ids.next();
            try {
                Group group = groups.group(id);
                if (offsets.cleanupExpiredOffsets(id, records) && group.shouldExpire(config)) {
                    groups.maybeDeleteGroup(id, records);
                }
            } catch (GroupIdNotFoundException expected) {
                // It was deleted since the list was made.
            }
        }
        return new CoordinatorResult<>(records, false);
    }

    private static GroupMetadataManager groups(GroupCoordinatorShard shard) {
        return (GroupMetadataManager) field(GroupCoordinatorShard.class, shard, "groupMetadataManager");
    }

    private static Object field(Class<?> type, Object owner, String name) {
        try {
            Field field = type.getDeclaredField(name);
            field.setAccessible(true);
            return field.get(owner);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("the engine's " + type.getSimpleName() + " has no field=" + name, e);
        }
    }
}
