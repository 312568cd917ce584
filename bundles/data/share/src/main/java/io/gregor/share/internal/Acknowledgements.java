package io.gregor.share.internal;

import java.util.List;
import org.apache.kafka.common.errors.InvalidRecordStateException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.server.share.acknowledge.ShareAcknowledgementBatch;

/** Validates acknowledgements before they are applied, and splits them by type. Immutable. */
final class Acknowledgements {
    private Acknowledgements() {}

    /** Receives a range of offsets with the same acknowledge type. */
    interface RangeConsumer {
        void accept(long first, long last, byte type);
    }

    /** Splits a batch into ranges with the same acknowledge type. */
    static void byType(ShareAcknowledgementBatch batch, RangeConsumer consumer) {
        List<Byte> types = batch.acknowledgeTypes();
        if (types.size() == 1) {
            consumer.accept(batch.firstOffset(), batch.lastOffset(), types.get(0));
            return;
        }
        int from = 0;
        for (int i = 1; i <= types.size(); i++) {
            if (i == types.size() || !types.get(i).equals(types.get(from))) {
                consumer.accept(batch.firstOffset() + from, batch.firstOffset() + i - 1, types.get(from));
                from = i;
            }
        }
    }

    /** Throws if an offset is acknowledged twice. The batches are in ascending order. */
    static void requireNoOverlap(List<ShareAcknowledgementBatch> batches) {
        long next = 0;
        for (ShareAcknowledgementBatch batch : batches) {
            if (batch.firstOffset() < next) {
                throw notHeld(batch);
            }
            next = batch.lastOffset() + 1;
        }
    }

    /**
     * Throws unless the member has acquired every record of the batch. Records before the start offset may be missing.
     */
    static void requireHeld(
            InFlightRanges ranges, String member, ShareAcknowledgementBatch batch, long start, long end) {
        if (batch.lastOffset() > end) {
            throw new InvalidRequestException("the acknowledged offsets " + batch.firstOffset() + " to "
                    + batch.lastOffset() + " are beyond the last acquired offset " + end);
        }
        long position = batch.firstOffset();
        for (InFlightRange range : ranges.overlapping(batch.firstOffset(), batch.lastOffset())) {
            boolean isHole = range.first() > Math.max(position, start);
            if (isHole || !range.isHeldBy(member)) {
                throw notHeld(batch);
            }
            position = range.last() + 1;
        }
        if (batch.lastOffset() >= Math.max(position, start)) {
            throw notHeld(batch);
        }
    }

    private static InvalidRecordStateException notHeld(ShareAcknowledgementBatch batch) {
        return new InvalidRecordStateException(
                "the member has not acquired all offsets from " + batch.firstOffset() + " to " + batch.lastOffset());
    }
}
