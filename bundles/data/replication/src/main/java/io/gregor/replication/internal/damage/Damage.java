package io.gregor.replication.internal.damage;

/**
 * A range of a segment that is no valid batch, between whole batches or the ends of the file. Immutable.
 *
 * @param offset the first offset that the range can hold
 * @param endOffset the first offset behind it
 * @param priorTimestampMs the greatest timestamp of the whole batch before it; -1 at the start of the segment
 */
record Damage(int position, int endPosition, long offset, long endOffset, long priorTimestampMs, String reason) {
    int bytes() {
        return endPosition - position;
    }

    boolean overlaps(Damage other) {
        return position < other.endPosition && other.position < endPosition;
    }

    Damage extendedTo(int laterPosition, long laterOffset) {
        return new Damage(position, laterPosition, offset, laterOffset, priorTimestampMs, reason);
    }
}
