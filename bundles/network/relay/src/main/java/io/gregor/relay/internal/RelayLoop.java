package io.gregor.relay.internal;

import io.gregor.internal.node.EngineThread;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A thread that serves {@link Dial}s and {@link Pump}s. Owned by that thread, {@code gregor-relay-N}; any thread may add work or stop it. */
final class RelayLoop implements Runnable {
    private static final Logger LOGGER = LoggerFactory.getLogger(RelayLoop.class);

    private static final int LARGE_READ_BYTES = 256 * 1024;

    /** One TLS record. */
    private static final int SMALL_READ_BYTES = 16 * 1024;

    /** Beyond this many bytes that slow receivers have not taken, each further one can add only a small read. */
    private static final long UNSENT_BUDGET_BYTES = 16L << 20;

    private static final long TICK_MS = 100;
    private static final long FAST_TICK_MS = 10;
    private static final long END_WITHIN_MS = 5_000;

    /** Something that waits for sockets and for time. The loop's thread calls it. */
    interface Work {
        void begin(RelayLoop loop) throws IOException;

        void ready(RelayLoop loop, SelectionKey key) throws IOException;

        /** Looks at its time limits. */
        void tick(RelayLoop loop, long nowNs) throws IOException;

        /** Called once if another method has thrown. */
        void fail(Exception fault);

        /** The loop has stopped. Any thread, if the work has not begun. */
        void leave();
    }

    private final Selector selector = Selector.open();
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(LARGE_READ_BYTES);
    private final Set<Work> running = new LinkedHashSet<>();
    private final Queue<Work> arriving = new ConcurrentLinkedQueue<>();
    private final Thread thread;
    private long unsentBytes;
    private long tickMs = TICK_MS;
    private volatile boolean isStopping;

    RelayLoop(String name) throws IOException {
        thread = EngineThread.daemon(name, this);
    }

    void start() {
        thread.start();
    }

    /** Any thread. */
    void add(Work work) {
        arriving.add(work);
        selector.wakeup();
        if (isStopping && arriving.remove(work)) {
            work.leave();
        }
    }

    /** Ends the thread, and waits for that. Any thread. */
    void stop() throws InterruptedException {
        isStopping = true;
        selector.wakeup();
        thread.join(END_WITHIN_MS);
    }

    SelectionKey register(SocketChannel socket, int ops, Work work) throws ClosedChannelException {
        return socket.register(selector, ops, work);
    }

    void remove(Work work) {
        running.remove(work);
    }

    /** The empty buffer for one read. It holds nothing between two. */
    ByteBuffer buffer() {
        return buffer.clear().limit(unsentBytes < UNSENT_BUDGET_BYTES ? LARGE_READ_BYTES : SMALL_READ_BYTES);
    }

    /** Each tick counts anew. */
    void countUnsent(long moreBytes) {
        unsentBytes += moreBytes;
    }

    /** Makes the next tick come early. */
    void tickSoon() {
        tickMs = FAST_TICK_MS;
    }

    @Override
    public void run() {
        try (selector) {
            long tickedNs = System.nanoTime();
            while (!isStopping) {
                selector.select(this::serve, running.isEmpty() ? 0 : tickMs);
                for (Work next = arriving.poll(); next != null; next = arriving.poll()) {
                    begin(next);
                }
                long nowNs = System.nanoTime();
                if (nowNs - tickedNs >= TimeUnit.MILLISECONDS.toNanos(tickMs)) {
                    tickedNs = nowNs;
                    tickMs = TICK_MS;
                    unsentBytes = 0;
                    List.copyOf(running).forEach(work -> guarded(work, () -> work.tick(this, nowNs)));
                }
            }
            running.forEach(Work::leave);
        } catch (IOException | RuntimeException | Error fault) {
            LOGGER.error(
                    "a thread of the relay has failed, and its connections close: thread={}", thread.getName(), fault);
            isStopping = true;
            List.copyOf(running).forEach(work -> work.fail(new IOException(fault)));
        } finally {
            for (Work next = arriving.poll(); next != null; next = arriving.poll()) {
                next.leave();
            }
        }
    }

    /** Whether it has stopped or failed. Any thread. */
    boolean hasEnded() {
        return isStopping;
    }

    private void begin(Work work) {
        running.add(work);
        guarded(work, () -> work.begin(this));
    }

    private void serve(SelectionKey key) {
        Work work = (Work) key.attachment();
        if (running.contains(work)) {
            guarded(work, () -> work.ready(this, key));
        }
    }

    private interface Step {
        void take() throws IOException;
    }

    /** Another thread may close a connection at any time, which cancels its keys. */
    private void guarded(Work work, Step step) {
        try {
            step.take();
        } catch (IOException | CancelledKeyException | UnsupportedAddressTypeException fault) {
            remove(work);
            work.fail(fault);
        }
    }
}
