package io.gregor.tools.operate;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** The time of the commands' waits. Kafka's own would load its logging into each probe. Owned by the main thread. */
interface Clock {
    Clock SYSTEM = new Clock() {
        @Override
        public long nowMs() {
            return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
        }

        @Override
        public void pause(long ms) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(ms));
        }
    };

    /** Counts from an arbitrary moment, and never goes back. */
    long nowMs();

    void pause(long ms);
}
