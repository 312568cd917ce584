package io.gregor.engine.network;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import org.apache.kafka.common.utils.internals.ByteUtils;
import org.jspecify.annotations.Nullable;

/**
 * A selection key that stays the same when its connection migrates, because a channel layer keeps its key for life. It
 * delegates to the registration with the current selector. Between two selectors it remembers the interest ops, reports
 * nothing ready, and is valid while the channel is open. Owned by the processor thread.
 */
public final class DelegatingSelectionKey extends SelectionKey {
    private final SelectableChannel channel;
    private @Nullable SelectionKey target;
    private int savedOps;
    private boolean isPaused;
    private int pausedOps;
    private ByteBuffer greeting = ByteUtils.EMPTY_BUF;

    /** A key that is not registered yet, with the interest ops for its first registration. */
    public DelegatingSelectionKey(SelectableChannel channel, int interestOps) {
        this.channel = channel;
        this.savedOps = interestOps;
    }

    /** Registers the channel with a selector and delegates to that registration. */
    public SelectionKey register(Selector selector) throws IOException {
        SelectionKey registration = channel.register(selector, savedOps);
        target = registration;
        return registration;
    }

    /** Cancels the registration and remembers its interest ops for the next one. */
    public void deregister() {
        SelectionKey registration = target;
        if (registration != null) {
            savedOps = registration.interestOps();
            target = null;
            registration.cancel();
        }
    }

    /**
     * Gives the channel layer bytes that were read from the socket before it. With TLS, they must not reach beyond the client's greeting. Until the
     * layer has taken them, the key is readable, and asks for writing so that the selector returns it.
     */
    public void unread(ByteBuffer read) {
        greeting = read;
        add(OP_WRITE);
    }

    /** Whether the channel layer has yet to take bytes of {@link #unread}. */
    public static boolean hasGreeting(SelectionKey key) {
        return key instanceof DelegatingSelectionKey own && own.greeting.hasRemaining();
    }

    /** Moves bytes of {@link #unread} into the buffer, and returns their number. The layer reads its socket only after 0. */
    public static int readGreeting(SelectionKey key, ByteBuffer into) {
        if (!(key instanceof DelegatingSelectionKey own) || !own.greeting.hasRemaining()) {
            return 0;
        }
        ByteBuffer rest = own.greeting;
        int count = Math.min(rest.remaining(), into.remaining());
        into.put(rest.slice(rest.position(), count));
        if (!rest.position(rest.position() + count).hasRemaining()) {
            own.greeting = ByteUtils.EMPTY_BUF;
            own.remove(OP_WRITE);
        }
        return count;
    }

    public boolean isRegistered() {
        return target != null;
    }

    /**
     * Clears the interest ops in the selector until {@link #resume}, which restores them with any changes made
     * meanwhile.
     */
    public void pause() {
        pausedOps = interestOps();
        isPaused = true;
        savedOps = 0;
        SelectionKey now = target;
        if (now != null) {
            now.interestOps(0);
        }
    }

    /** Ends a pause. */
    public void resume() {
        isPaused = false;
        interestOps(pausedOps);
    }

    /** Adds interest in an operation; nothing happens if it is there. */
    public void add(int op) {
        int now = interestOps();
        if ((now & op) != op) {
            interestOps(now | op);
        }
    }

    /** Takes away interest in an operation; nothing happens if it is not there. */
    public void remove(int op) {
        int now = interestOps();
        if ((now & op) != 0) {
            interestOps(now & ~op);
        }
    }

    @Override
    public SelectableChannel channel() {
        return channel;
    }

    @Override
    public Selector selector() {
        SelectionKey now = target;
        if (now == null) {
            throw new IllegalStateException("the connection is between two processors");
        }
        return now.selector();
    }

    @Override
    public boolean isValid() {
        SelectionKey now = target;
        return now == null ? channel.isOpen() : now.isValid();
    }

    @Override
    public void cancel() {
        SelectionKey now = target;
        if (now != null) {
            now.cancel();
        }
    }

    @Override
    public int interestOps() {
        if (isPaused) {
            return pausedOps;
        }
        SelectionKey now = target;
        return now == null ? savedOps : now.interestOps();
    }

    @Override
    public SelectionKey interestOps(int wanted) {
        int ops = greeting.hasRemaining() ? wanted | OP_WRITE : wanted;
        SelectionKey now = target;
        if (isPaused) {
            pausedOps = ops;
        } else if (now == null) {
            savedOps = ops;
        } else {
            now.interestOps(ops);
        }
        return this;
    }

    @Override
    public int readyOps() {
        SelectionKey now = target;
        return now == null || isPaused ? 0 : now.readyOps() | (greeting.hasRemaining() ? OP_READ : 0);
    }
}
