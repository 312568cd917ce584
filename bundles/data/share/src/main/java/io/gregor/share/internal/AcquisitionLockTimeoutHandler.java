package io.gregor.share.internal;

import org.apache.kafka.server.share.metrics.SharePartitionMetrics;

/**
 * Expires the acquisition locks of one share partition after {@code share.record.lock.duration.ms}. The records of an
 * expired lock become available again, or are archived at the delivery count limit. Shared: any thread creates and
 * schedules locks; the lock timer's thread expires them.
 */
final class AcquisitionLockTimeoutHandler {
    /** An acknowledgement that was sent in time may still wait for the end of the hand-over. */
    private static final long MIN_INHERITED_MS = 1_000;

    private final SharePartition partition;
    private final ShareContext context;
    private final SharePartitionMetrics metrics;

    AcquisitionLockTimeoutHandler(SharePartition partition, ShareContext context, SharePartitionMetrics metrics) {
        this.partition = partition;
        this.context = context;
        this.metrics = metrics;
    }

    /** Creates a lock with the group's current lock duration. Its time starts with {@link #schedule}. */
    AcquisitionLock newLock() {
        return new AcquisitionLock(
                context.settings().lockDurationMs(partition.key().groupId()), this::expire);
    }

    /** Creates a lock with the time that a predecessor's lock had left. */
    AcquisitionLock inheritedLock(long leftMs) {
        return new AcquisitionLock(Math.max(leftMs, MIN_INHERITED_MS), this::expireInherited);
    }

    /** While an update holds the requests, the acknowledgement may be among them. */
    private void expireInherited(AcquisitionLock lock) {
        if (context.isUpdating().getAsBoolean()) {
            schedule(lock);
        } else {
            expire(lock);
        }
    }

    void schedule(AcquisitionLock lock) {
        lock.startsAt(context.time().hiResClockMs());
        context.lockTimer().add(lock);
    }

    private void expire(AcquisitionLock lock) {
        DeliveryLimits limits = partition.limits();
        StateChange released = partition.apply(records -> records.expire(lock, limits));
        if (released != null) {
            metrics.recordAcquisitionLockTimeoutPerSec(released.records());
            partition.writeAndWake();
        }
    }
}
