package io.gregor.itest.faults.work;

import java.util.Random;

/** Owned by a worker's thread. Divides a rate into single records and batches. An outage is not made up for. */
final class Rate {
    private final double perSecond;
    private final Random random;
    private long lastMs = Work.nowMs();
    private double due;

    Rate(double perSecond, Random random) {
        this.perSecond = perSecond;
        this.random = random;
    }

    /** The number of records to send now. */
    int take() {
        long nowMs = Work.nowMs();
        due = Math.min(due + (nowMs - lastMs) * perSecond / 1000, inSeconds(3));
        lastMs = nowMs;
        int records = (int) (random.nextInt(3) == 0 ? Math.min(1, due) : due);
        due -= records;
        return records;
    }

    int inSeconds(int seconds) {
        return (int) Math.ceil(perSecond * seconds);
    }
}
