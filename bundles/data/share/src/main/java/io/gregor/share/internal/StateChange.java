package io.gregor.share.internal;

import io.gregor.internal.resident.share.ShareState;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.server.share.dlq.ShareGroupDLQManager;
import org.apache.kafka.server.share.fetch.RecordState;
import org.apache.kafka.server.share.persister.PersisterStateBatch;

/**
 * Record state transitions that are persisted together. {@link #written} completes with the result of the write. Owned
 * by the lock of its share partition until it is handed to the writer.
 */
final class StateChange {
    /** Records to write to the dead-letter queue after this change is persisted. */
    record DeadLetters(long first, long last, short deliveryCount, Throwable cause) {
        static DeadLetters inherited(ShareState.DeadLetters left) {
            Throwable cause = left.isRejected()
                    ? ShareGroupDLQManager.CLIENT_REJECT
                    : ShareGroupDLQManager.DELIVERY_COUNT_EXCEEDED;
            return new DeadLetters(left.first(), left.last(), left.deliveryCount(), cause);
        }

        ShareState.DeadLetters handOver() {
            return new ShareState.DeadLetters(
                    first, last, deliveryCount, cause.equals(ShareGroupDLQManager.CLIENT_REJECT));
        }
    }

    private final List<PersisterStateBatch> batches = new ArrayList<>();
    private final List<DeadLetters> deadLetters = new ArrayList<>();
    private final CompletableFuture<Void> written = new CompletableFuture<>();
    private long first = Long.MAX_VALUE;
    private long last = -1;

    /** A predecessor's change, which has taken effect and only needs to be written. */
    static StateChange inherited(List<PersisterStateBatch> unwritten) {
        StateChange change = new StateChange();
        for (PersisterStateBatch batch : unwritten) {
            change.add(
                    batch.firstOffset(),
                    batch.lastOffset(),
                    RecordState.forId(batch.deliveryState()),
                    batch.deliveryCount());
        }
        return change;
    }

    /** Adds a transition of these offsets. */
    void add(long from, long to, RecordState state, int deliveryCount) {
        first = Math.min(first, from);
        last = Math.max(last, to);
        if (!batches.isEmpty()) {
            PersisterStateBatch before = batches.get(batches.size() - 1);
            boolean isContinued = before.lastOffset() + 1 == from
                    && before.deliveryState() == state.id()
                    && before.deliveryCount() == deliveryCount;
            if (isContinued) {
                batches.set(batches.size() - 1, batch(before.firstOffset(), to, state, deliveryCount));
                return;
            }
        }
        batches.add(batch(from, to, state, deliveryCount));
    }

    /** Adds a transition of a range. A transition to ARCHIVING also adds the range to the dead letters. */
    void add(InFlightRange range, RecordState state, int deliveryCount, Throwable cause) {
        add(range.first(), range.last(), state, deliveryCount);
        if (state == RecordState.ARCHIVING) {
            deadLetters.add(new DeadLetters(range.first(), range.last(), (short) deliveryCount, cause));
        }
    }

    private static PersisterStateBatch batch(long from, long to, RecordState state, int deliveryCount) {
        return new PersisterStateBatch(from, to, state.id(), (short) deliveryCount);
    }

    boolean isEmpty() {
        return batches.isEmpty();
    }

    long first() {
        return first;
    }

    long last() {
        return last;
    }

    /** How many records change. */
    long records() {
        return batches.stream()
                .mapToLong(batch -> batch.lastOffset() - batch.firstOffset() + 1)
                .sum();
    }

    /** Whether both changes may affect the same records, so that their order matters. */
    boolean overlaps(StateChange other) {
        return first <= other.last && other.first <= last;
    }

    List<PersisterStateBatch> batches() {
        return batches;
    }

    List<DeadLetters> deadLetters() {
        return deadLetters;
    }

    CompletableFuture<Void> written() {
        return written;
    }
}
