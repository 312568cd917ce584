package io.gregor.replication.internal.producer;

import io.gregor.replication.internal.producer.Accounts.Account;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The account of each producer id, in an open-addressed table. A {@code HashMap} would add a quarter to the heap that
 * Kafka needs for an entry. Guarded by the lock of {@link ProducerBudget}.
 */
final class OwnerTable {
    private static final long MULTIPLIER = 0x9e3779b97f4a7c15L;

    private long[] ids = new long[2];
    private @Nullable Account[] owners = new Account[2];
    private int size;

    /** Returns the previous owner. */
    @Nullable
    Account put(long id, Account owner) {
        int at = find(id);
        Account previous = owners[at];
        ids[at] = id;
        owners[at] = owner;
        if (previous == null && ++size * 5L > ids.length * 4L) {
            rebuild();
        }
        return previous;
    }

    void removeIf(LongPredicate isDropped, Consumer<Account> removed) {
        int before = size;
        for (int at = 0; at < ids.length; at++) {
            Account owner = owners[at];
            if (owner != null && isDropped.test(ids[at])) {
                owners[at] = null;
                size--;
                removed.accept(owner);
            }
        }
        if (size < before) {
            rebuild();
        }
    }

    boolean isEmpty() {
        return size == 0;
    }

    private int find(long id) {
        int at = (int) ((((id * MULTIPLIER) >>> Integer.SIZE) * ids.length) >>> Integer.SIZE);
        while (owners[at] != null && ids[at] != id) {
            at = (at + 1) % ids.length;
        }
        return at;
    }

    private void rebuild() {
        long[] oldIds = ids;
        @Nullable Account[] oldOwners = owners;
        ids = new long[2 * size + 2];
        owners = new Account[ids.length];
        for (int from = 0; from < oldIds.length; from++) {
            if (oldOwners[from] != null) {
                int at = find(oldIds[from]);
                ids[at] = oldIds[from];
                owners[at] = oldOwners[from];
            }
        }
    }
}
