package io.gregor.transactions.internal;

import io.gregor.internal.change.ConfigChange;
import io.gregor.internal.change.NodeReconfigurable;
import io.gregor.internal.change.PreparedChange;
import io.gregor.internal.node.NodeConfig;
import java.util.function.LongConsumer;
import org.apache.kafka.coordinator.transaction.TransactionStateManagerConfig;

/**
 * Expires transactional ids by the {@code transactional.id.expiration.ms} in effect. Shared: the timer thread expires,
 * and changes come from the reconfiguration thread.
 */
public final class IdExpiry implements NodeReconfigurable {
    private static final String KEY = TransactionStateManagerConfig.TRANSACTIONAL_ID_EXPIRATION_MS_CONFIG;

    private final LongConsumer expire;
    private volatile int expirationMs;
    private volatile int appliedMs;

    /** Since the last check. Owned by the timer thread. */
    private long uncheckedMs;

    /** Until then, a longer time than the file's may be on its way. */
    private volatile boolean isKnown;

    /** @param expire removes the ids that have been idle for so many milliseconds */
    public IdExpiry(int expirationMs, LongConsumer expire) {
        this.expirationMs = expirationMs;
        this.appliedMs = expirationMs;
        this.expire = expire;
    }

    @Override
    public boolean owns(String key) {
        return key.equals(KEY);
    }

    @Override
    public PreparedChange prepare(ConfigChange change) {
        return PreparedChange.of(() -> expirationMs = change.after().values().getInt(KEY));
    }

    @Override
    public void known(NodeConfig now) {
        isKnown = true;
    }

    /** The regular check. */
    public void check() {
        if (isKnown) {
            appliedMs = expirationMs;
            uncheckedMs = 0;
            expire.accept(appliedMs);
        }
    }

    /**
     * Spares an operator who makes room the hour until the regular check: checks after a change, and once in each
     * expiration time.
     *
     * @param passedMs since the previous call
     */
    public void checkIfDue(long passedMs) {
        uncheckedMs += passedMs;
        if (expirationMs != appliedMs || uncheckedMs >= expirationMs) {
            check();
        }
    }
}
