package io.gregor.share.internal;

import org.apache.kafka.server.share.fetch.RecordState;

/**
 * A snapshot of a share group's delivery limits. Immutable.
 *
 * @param deliveryCountLimit the delivery count limit
 * @param maxRecordLocks how many records of a partition may be in flight
 * @param hasDeadLetters whether unprocessable records go to a dead-letter topic
 */
record DeliveryLimits(int deliveryCountLimit, int maxRecordLocks, boolean hasDeadLetters) {
    private static final int MIN_ISOLATED_DELIVERY_COUNT = 2;

    /** The state of records that must not be delivered again. */
    RecordState archiveState() {
        return hasDeadLetters ? RecordState.ARCHIVING : RecordState.ARCHIVED;
    }

    /** The state of records that are released with this delivery count. */
    RecordState stateAfterRelease(int deliveryCount) {
        return deliveryCount >= deliveryCountLimit ? archiveState() : RecordState.AVAILABLE;
    }

    /**
     * Whether records with this delivery count are delivered separately, so that one bad record does not use up the
     * delivery attempts of others. Applies from half of the delivery count limit on.
     */
    boolean isIsolated(int deliveryCount) {
        return deliveryCount >= isolatedFrom();
    }

    private int isolatedFrom() {
        return Math.max(MIN_ISOLATED_DELIVERY_COUNT, (deliveryCountLimit + 1) / 2);
    }

    /**
     * How many of these records to deliver together. Once they are delivered separately, the number halves with each
     * attempt. The last attempt delivers a single record.
     */
    long maxRecordsPerDelivery(long records, int deliveryCount) {
        if (!isIsolated(deliveryCount)) {
            return records;
        }
        int halvings = Math.min(deliveryCount - isolatedFrom() + 1, Long.SIZE - 1);
        return deliveryCount >= deliveryCountLimit - 1 ? 1 : Math.max(1, records >> halvings);
    }
}
