package io.gregor.share.internal;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.apache.kafka.server.share.persister.PersisterStateBatch;

/**
 * The ordered queue of state changes that are not persisted yet. Allows one write at a time. The number of in-flight
 * records bounds its size. Owned by the lock of its share partition.
 */
final class PendingStateWrites {
    /** The content of one write: the changes, the start offset and the delivery complete count. */
    record Write(
            List<StateChange> changes,
            List<PersisterStateBatch> batches,
            int stateEpoch,
            long startOffset,
            long deliveryCompleteCount) {}

    private final Deque<StateChange> changes = new ArrayDeque<>();
    private final InFlightWindow window;
    private final int stateEpoch;
    private boolean isWriting;
    private List<StateChange> writing = List.of();

    PendingStateWrites(InFlightWindow window, int stateEpoch) {
        this.window = window;
        this.stateEpoch = stateEpoch;
    }

    void add(StateChange change) {
        if (!change.isEmpty()) {
            changes.add(change);
        }
    }

    /** Whether no change is queued and no write is in flight. */
    boolean isIdle() {
        return !isWriting && changes.isEmpty();
    }

    /** Whether a write should start now. */
    boolean isDue() {
        return !isWriting && (!changes.isEmpty() || window.needsStartOffsetWrite());
    }

    /** Starts a write with the queued changes, stopping at the first that overlaps an earlier one. */
    Write begin() {
        isWriting = true;
        window.setStartOffsetSent(true);
        List<StateChange> begun = new ArrayList<>();
        List<PersisterStateBatch> batches = new ArrayList<>();
        StateChange next = changes.peek();
        while (next != null && begun.stream().noneMatch(next::overlaps)) {
            begun.add(changes.remove());
            batches.addAll(next.batches());
            next = changes.peek();
        }
        writing = begun;
        return new Write(begun, batches, stateEpoch, window.startOffset(), window.deliveryCompleteCount());
    }

    /** Marks the write as finished. */
    void end() {
        isWriting = false;
        writing = List.of();
    }

    int stateEpoch() {
        return stateEpoch;
    }

    /** Takes the write in flight for lost. Returns its changes and then the queued ones. */
    List<StateChange> unwritten() {
        if (isWriting) {
            window.setStartOffsetSent(false);
        }
        List<StateChange> all = new ArrayList<>(writing);
        all.addAll(changes);
        return all;
    }
}
