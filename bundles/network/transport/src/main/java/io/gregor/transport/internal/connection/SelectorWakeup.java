package io.gregor.transport.internal.connection;

import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Wakes a thread only if it is blocked in select, because a wake-up costs each side a system call. Shared: any thread
 * calls {@link #call}; the selecting thread calls the rest.
 *
 * <p>No wake-up is lost. A producer queues its work first and then calls. The selecting thread announces its sleep
 * first and then checks for work. So at least one of them sees the other.
 */
final class SelectorWakeup {
    private final AtomicBoolean announced = new AtomicBoolean();
    private final Runnable alarm;

    /** {@code alarm} must also end a sleep that begins after it ran, as {@code Selector.wakeup} does. */
    SelectorWakeup(Runnable alarm) {
        this.alarm = alarm;
    }

    /** Wakes the selecting thread if it sleeps or is about to. */
    void call() {
        if (announced.get() && announced.compareAndSet(true, false)) {
            alarm.run();
        }
    }

    /** Called before the last check for work that precedes a sleep. */
    void announceSleep() {
        announced.set(true);
    }

    void awake() {
        announced.set(false);
    }
}
