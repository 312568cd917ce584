package io.gregor.transport.internal.thread;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.gregor.internal.node.EngineThread;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.server.fault.FaultHandler;
import org.jspecify.annotations.Nullable;

/**
 * Finds the processors of a role that hang in an inline request, and gives each a new thread. Until all stalled threads
 * have returned, the role serves nothing inline. So each processor pauses at most once, and has at most one such
 * thread. Shared: any thread.
 *
 * <p>Its thread starts with the first inline request and ends with the last processor. It checks only while there are
 * inline requests, and otherwise sleeps until the next one wakes it.
 */
public final class InlineWatchdog {
    /** A request that two checks in a row find has stalled. */
    private static final long CHECK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final String name;
    private final FaultHandler faults;
    private final List<Call> calls = new CopyOnWriteArrayList<>();
    private final AtomicInteger stalledThreads = new AtomicInteger();
    private volatile boolean asleep = true;

    @GuardedBy("this")
    private @Nullable Thread thread;

    /** The inline requests of one processor. The watchdog's thread calls it. */
    public interface Call {
        /** Whether a request is being served, or one was since the last {@link #check}. */
        boolean isActive();

        /** Takes the processor from a thread that is in the same request as at the last check. */
        void check();
    }

    public InlineWatchdog(String name, FaultHandler faults) {
        this.name = name;
        this.faults = faults;
    }

    /** Watches a processor that starts. */
    public void add(Call call) {
        calls.add(call);
    }

    /** Forgets a processor that has ended. */
    public synchronized void remove(Call call) {
        calls.remove(call);
        if (thread != null) {
            LockSupport.unpark(thread);
        }
    }

    public boolean hasStalledThreads() {
        return stalledThreads.get() != 0;
    }

    public void stallBegan() {
        stalledThreads.incrementAndGet();
    }

    public void stallEnded() {
        stalledThreads.decrementAndGet();
    }

    /** Wakes the watchdog if it sleeps. The call must be marked as begun first. */
    public void begun() {
        if (asleep) {
            wake();
        }
    }

    private synchronized void wake() {
        asleep = false;
        if (thread == null) {
            thread = EngineThread.daemon(name, this::run);
            thread.start();
        } else {
            LockSupport.unpark(thread);
        }
    }

    private void run() {
        try {
            while (!ends()) {
                calls.forEach(Call::check);
                awaitNextCheck();
                if (isIdle()) {
                    sleep();
                }
            }
        } catch (Throwable fault) {
            faults.handleFault("a stalled network thread could not be replaced: thread=" + name, fault);
        }
    }

    private void awaitNextCheck() {
        long dueNs = System.nanoTime() + CHECK_INTERVAL_NS;
        for (long leftNs = CHECK_INTERVAL_NS; leftNs > 0 && !calls.isEmpty(); leftNs = dueNs - System.nanoTime()) {
            LockSupport.parkNanos(this, leftNs);
        }
    }

    /** Announces the sleep before its last look, so that either it sees a new call or the call sees it. */
    private void sleep() {
        asleep = true;
        while (asleep && isIdle() && !calls.isEmpty()) {
            LockSupport.park(this);
        }
        asleep = false;
    }

    private boolean isIdle() {
        return calls.stream().noneMatch(Call::isActive);
    }

    private synchronized boolean ends() {
        if (calls.isEmpty()) {
            thread = null;
            asleep = true;
        }
        return thread == null;
    }
}
