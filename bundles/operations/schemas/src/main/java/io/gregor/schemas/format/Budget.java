package io.gregor.schemas.format;

/**
 * Bounds the work on a record and on a batch. It counts steps instead of time, so that a retry and another broker come to
 * the same verdict. A step takes some ten nanoseconds and bytes. Owned by the thread that checks the batch.
 */
public final class Budget {
    /** What an exception with a deep stack costs. */
    public static final long FAULT_STEPS = 100_000;

    /** Of objects, arrays and messages in each other. */
    static final int MAX_DEPTH = 100;

    private static final long RECORD_STEPS = 2_500_000;
    private static final long BATCH_STEPS = 10 * RECORD_STEPS;

    private long spent;
    private long limit = RECORD_STEPS;

    /** Begins the next record. Returns false if the batch has taken too much. */
    public boolean nextRecord() {
        limit = spent + RECORD_STEPS;
        return spent < BATCH_STEPS;
    }

    long spent() {
        return spent;
    }

    /** Takes back the steps of work that is begun again. */
    void rewind(long earlierSpent) {
        spent = earlierSpent;
    }

    /** Throws once the record has taken too much. */
    public void spend(long steps) {
        spent += steps;
        if (spent > limit) {
            spent = limit + 1;
            throw new Violation("", "limit: a record must be checked within " + RECORD_STEPS + " steps").sound(true);
        }
    }
}
