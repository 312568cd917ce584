package io.gregor.replication.internal;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.utils.Time;

/** The system's clock plus the time that a test has skipped. Shared: any thread. */
final class SkippingClock implements Time {
    private final AtomicLong skippedMs = new AtomicLong();

    void skip(long ms) {
        skippedMs.addAndGet(ms);
    }

    @Override
    public long milliseconds() {
        return Time.SYSTEM.milliseconds() + skippedMs.get();
    }

    @Override
    public long nanoseconds() {
        return Time.SYSTEM.nanoseconds() + TimeUnit.MILLISECONDS.toNanos(skippedMs.get());
    }

    @Override
    public void sleep(long ms) {
        skip(ms);
    }
}
