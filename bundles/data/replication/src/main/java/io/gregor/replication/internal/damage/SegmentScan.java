package io.gregor.replication.internal.damage;

import io.gregor.replication.internal.damage.BatchProbe.Batch;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds the damaged ranges of a segment. The CRC does not cover a batch's base offset and leader epoch, so those are
 * checked against the neighbours. Owned by the healer thread.
 */
final class SegmentScan {
    /** The last of these ranges reaches to the end of the segment. */
    private static final int MAX_DAMAGES = 100;

    private final PinnedSegment pinned;
    private final BatchProbe probe;
    private final List<Damage> found = new ArrayList<>();
    private long nextOffset;
    private boolean hasGaps;

    /**
     * The offsets of a segment without damage.
     *
     * @param next the one after its last batch
     * @param hasGaps whether some are left out before a batch, which only compaction does
     */
    record Offsets(long next, boolean hasGaps) {}

    private SegmentScan(PinnedSegment pinned) {
        this.pinned = pinned;
        this.probe = new BatchProbe(pinned);
        this.nextOffset = pinned.baseOffset();
    }

    /** All damage that affects offsets from the log start offset on. */
    static List<Damage> whole(PinnedSegment pinned, Consumer<Offsets> ifIntact) throws IOException {
        SegmentScan scan = new SegmentScan(pinned);
        List<Damage> all = scan.run(0, pinned.bytes());
        if (all.isEmpty()) {
            ifIntact.accept(new Offsets(scan.nextOffset, scan.hasGaps));
        }
        return all.stream()
                .filter(damage -> damage.endOffset() > pinned.log().logStartOffset())
                .toList();
    }

    /** The damage in the bytes that a fetch of this offset reads. Only the positions of the result are exact. */
    static List<Damage> window(PinnedSegment pinned, long offset, int bytes) throws IOException {
        int from = pinned.segment().offsetIndex().lookup(offset).position();
        long to = (long) from + pinned.log().config().indexInterval + bytes;
        return new SegmentScan(pinned).run(Math.max(0, from), (int) Math.min(to, pinned.bytes()));
    }

    private List<Damage> run(int from, int to) throws IOException {
        Batch older = null;
        Batch previous = null;
        for (int position = from; position < to; ) {
            Batch batch = probe.at(position);
            if (batch == null) {
                position = add(position, previous, probe.declaredEnd(position), probe.fault());
                previous = null;
            } else if (previous != null && !follows(previous, batch)) {
                // Either of the two can be the wrong one.
                position = add(
                        previous.position(), older, batch.endPosition(), "offsets or leader epochs are out of order");
                previous = null;
            } else {
                hasGaps |= batch.baseOffset() > nextOffset;
                nextOffset = batch.lastOffset() + 1;
                older = previous;
                previous = batch;
                position = batch.endPosition();
            }
        }
        if (!pinned.isCurrent()) {
            throw new PinnedSegment.OutdatedException();
        }
        return List.copyOf(found);
    }

    private static boolean follows(Batch previous, Batch batch) {
        return batch.baseOffset() > previous.lastOffset() && (batch.epoch() < 0 || batch.epoch() >= previous.epoch());
    }

    /** Notes the damage that begins behind a whole batch, and returns where it ends. */
    private int add(int position, @Nullable Batch before, int likelyEnd, String reason) throws IOException {
        Damage damage;
        if (!found.isEmpty() && found.get(found.size() - 1).endPosition() == position) {
            damage = found.remove(found.size() - 1);
        } else if (before == null) {
            damage = new Damage(position, position, pinned.baseOffset(), pinned.baseOffset(), -1, reason);
        } else {
            long offset = before.lastOffset() + 1;
            damage = new Damage(position, position, offset, offset, before.maxTimestampMs(), reason);
        }
        Batch next = found.size() + 1 < MAX_DAMAGES ? nextWhole(position, likelyEnd, damage.offset()) : null;
        int end = next == null ? pinned.bytes() : next.position();
        found.add(damage.extendedTo(end, next == null ? pinned.endOffset() : next.baseOffset()));
        return end;
    }

    /** Tries the likely place first, because a record's value can look like a batch. */
    private @Nullable Batch nextWhole(int damaged, int likely, long minOffset) throws IOException {
        if (likely == pinned.bytes()) {
            return null;
        }
        Batch next = likely < 0 ? null : probe.at(likely);
        for (int position = damaged + 1; next == null || next.baseOffset() <= minOffset; position++) {
            if (position >= pinned.bytes()) {
                return null;
            }
            next = probe.at(position);
        }
        return next;
    }
}
