package io.gregor.testing;

import org.apache.kafka.common.utils.Time;

/** A clock that only the test advances. Owned by the test thread. */
public final class ManualTime implements Time {
    private static final long NS_PER_MS = 1_000_000L;

    private long nowNs = 1_000 * NS_PER_MS;

    public void advanceMs(long ms) {
        nowNs += ms * NS_PER_MS;
    }

    @Override
    public long milliseconds() {
        return nowNs / NS_PER_MS;
    }

    @Override
    public long nanoseconds() {
        return nowNs;
    }

    @Override
    public void sleep(long ms) {
        advanceMs(ms);
    }
}
