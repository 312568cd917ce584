package io.gregor.replication.internal.producer;

import io.gregor.replication.internal.producer.Accounts.Account;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.jspecify.annotations.Nullable;

/**
 * Who has added the entries of one partition. A log does not report the entries that it drops, so they are looked for
 * when it has fewer than expected. Guarded by the lock of {@link ProducerBudget}.
 */
final class PartitionEntries {
    /** Entries from replication and from markers can make up for dropped ones. */
    private static final long LONGEST_UNCHECKED_MS = TimeUnit.MINUTES.toMillis(10);

    private final Accounts accounts;
    private final OwnerTable owners = new OwnerTable();
    private int expected;
    private long checkedMs;

    PartitionEntries(Accounts accounts, long nowMs) {
        this.accounts = accounts;
        this.checkedMs = nowMs;
    }

    /** Notes an entry that was charged to this account. The producer may have had one that has expired since. */
    void add(long producerId, Account owner) {
        expected++;
        Account previous = owners.put(producerId, owner);
        if (previous != null) {
            accounts.remove(previous);
        }
    }

    /**
     * Takes the entries that the log no longer has off their accounts.
     *
     * @param log null if it was deleted or is offline
     */
    void settle(@Nullable UnifiedLog log, long nowMs) {
        int count = log == null ? 0 : log.producerIdCount();
        if (count < expected || nowMs - checkedMs >= LONGEST_UNCHECKED_MS) {
            checkedMs = nowMs;
            owners.removeIf(
                    id -> log == null
                            || log.producerStateManager().lastEntry(id).isEmpty(),
                    accounts::remove);
        }
        expected = count;
    }

    boolean isEmpty() {
        return owners.isEmpty();
    }
}
