package io.gregor.replication.internal.producer;

import java.util.function.BooleanSupplier;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.storage.internals.log.LogManager;

/**
 * Applies a lowered {@code producer.id.expiration.ms} at once, where a log would wait for its next check, ten minutes
 * apart. A shorter expiration than that is applied at every run while room is scarce. It does not always check more
 * often: a producer of records with old timestamps loses its protection against duplicates at every check. Owned by its
 * periodic task.
 */
public final class EarlyExpiry implements Runnable {
    private final LogManager logs;
    private final BooleanSupplier isScarce;
    private final Time time;
    private int appliedMs;

    public EarlyExpiry(LogManager logs, BooleanSupplier isScarce, Time time) {
        this.logs = logs;
        this.isScarce = isScarce;
        this.time = time;
        this.appliedMs = logs.producerStateManagerConfig().producerIdExpirationMs();
    }

    @Override
    public void run() {
        int expirationMs = logs.producerStateManagerConfig().producerIdExpirationMs();
        boolean isDue = expirationMs < appliedMs
                || (expirationMs < logs.producerIdExpirationCheckIntervalMs() && isScarce.getAsBoolean());
        appliedMs = expirationMs;
        if (isDue) {
            logs.allLogs().forEach(log -> log.removeExpiredProducers(time.milliseconds()));
        }
    }
}
