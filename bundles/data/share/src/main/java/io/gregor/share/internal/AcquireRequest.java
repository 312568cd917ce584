package io.gregor.share.internal;

import org.apache.kafka.clients.consumer.internals.ShareAcquireMode;

/**
 * A member's request to acquire records from one share partition. Immutable.
 *
 * @param lock the acquisition lock for the acquired records
 */
record AcquireRequest(String member, ShareAcquireMode mode, long maxRecords, int batchSize, AcquisitionLock lock) {
    /** Whether {@code maxRecords} is a hard limit. Otherwise whole batches are acquired. */
    boolean isStrict() {
        return mode == ShareAcquireMode.RECORD_LIMIT;
    }

    /** How many more records of a batch may be acquired, given the number acquired so far. */
    long room(long acquired) {
        return isStrict() ? maxRecords - acquired : Long.MAX_VALUE;
    }
}
