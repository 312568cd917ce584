package io.gregor.share.internal;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.apache.kafka.server.share.persister.PersisterStateBatch;

/**
 * The ordered queue of state changes that are not persisted yet. Allows one write at a time. The number of in-flight
 * records bounds its size. Owned by the lock of its share partition.
 *
 * <p>The share coordinator keeps a state batch for each run of equal outcomes after the start offset, and stores them
 * all in one record. Behind a slow record they would outgrow the state topic's limit. So a write of a large window
 * also covers the complete offsets, with batches that replace all earlier ones there.
 */
final class PendingStateWrites {
    /** Up to this many offsets, the outcome of each stays stored. It is the size of Kafka's window by default. */
    private static final int MAX_DETAILED_OFFSETS = 2_000;

    /** Where state batches overlap, the share coordinator keeps the one with the higher delivery count. */
    private static final short REPLACING_DELIVERY_COUNT = Short.MAX_VALUE;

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

    /** Whether a large window was loaded or inherited and is not written yet. Its stored state may be too large. */
    private boolean needsMerge;

    private List<StateChange> writing = List.of();

    PendingStateWrites(InFlightWindow window, int stateEpoch) {
        this.window = window;
        this.stateEpoch = stateEpoch;
        this.needsMerge = isWindowLarge();
    }

    private boolean isWindowLarge() {
        return window.size() > MAX_DETAILED_OFFSETS;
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
        return !isWriting && (!changes.isEmpty() || needsMerge || window.needsStartOffsetWrite());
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
        if (isWindowLarge()) {
            batches.addAll(window.completeBatches(REPLACING_DELIVERY_COUNT));
        }
        needsMerge = false;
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
