package io.gregor.internal.resident.groups;

import io.gregor.internal.resident.coordinator.CoordinatorLogLoader;
import io.gregor.internal.resident.coordinator.CoordinatorWriter;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRecord;

/**
 * One of Kafka's coordinators with its loaded partitions and its threads. Its writer is detached while it has no owner.
 * Immutable; its parts are not.
 *
 * @param <T> the coordinator's type
 */
public record RunningCoordinator<T>(
        T coordinator, CoordinatorLogLoader<CoordinatorRecord> loader, CoordinatorWriter writer) {}
