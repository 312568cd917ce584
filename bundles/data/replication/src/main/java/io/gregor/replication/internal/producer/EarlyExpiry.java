package io.gregor.replication.internal.producer;

import org.apache.kafka.common.utils.Time;
import org.apache.kafka.storage.internals.log.LogManager;

/**
 * Applies a lowered {@code producer.id.expiration.ms} while the broker is at its limit, where a log would wait for its
 * next check, ten minutes apart. It does not simply check more often: a producer of records with old timestamps loses
 * its protection against duplicates at every check. Owned by its periodic task.
 */
public final class EarlyExpiry implements Runnable {
    private final LogManager logs;
    private final ProducerLimitMetrics budget;
    private final Time time;
    private int appliedMs;

    public EarlyExpiry(LogManager logs, ProducerLimitMetrics budget, Time time) {
        this.logs = logs;
        this.budget = budget;
        this.time = time;
        this.appliedMs = logs.producerStateManagerConfig().producerIdExpirationMs();
    }

    @Override
    public void run() {
        int expirationMs = logs.producerStateManagerConfig().producerIdExpirationMs();
        boolean isDue = expirationMs < appliedMs || expirationMs < logs.producerIdExpirationCheckIntervalMs();
        if (!isDue) {
            appliedMs = expirationMs;
        } else if (budget.getEntries() >= budget.getMaxEntries()) {
            appliedMs = expirationMs;
            logs.allLogs().forEach(log -> log.removeExpiredProducers(time.milliseconds()));
        }
    }
}
