package io.gregor.transport.internal.listener;

import io.gregor.transport.internal.limits.IdleWheel;
import java.nio.channels.SocketChannel;
import java.util.Comparator;
import java.util.PriorityQueue;
import org.apache.kafka.common.utils.Utils;

/**
 * Holds the sockets of addresses that exceed their connection rate, and closes them after the throttle time. That slows
 * a client that reconnects at once. Owned by the acceptor thread. When full, it closes the next due socket early.
 */
final class ThrottledSockets {
    private static final int CAPACITY = 1000;

    /** A socket and when to close it. Immutable. */
    private record Throttled(SocketChannel socket, long closeAtNs) {}

    private final PriorityQueue<Throttled> sockets =
            new PriorityQueue<>(Comparator.comparingLong(Throttled::closeAtNs));

    void add(SocketChannel socket, long closeAtNs) {
        sockets.add(new Throttled(socket, closeAtNs));
        if (sockets.size() > CAPACITY) {
            closeNext();
        }
    }

    /** When {@link #closeDue} is due next; {@link IdleWheel#NEVER} if nothing is pending. */
    long nextNs() {
        Throttled next = sockets.peek();
        return next == null ? IdleWheel.NEVER : next.closeAtNs();
    }

    /** Closes the sockets whose throttle time has passed. */
    void closeDue(long nowNs) {
        while (nextNs() <= nowNs) {
            closeNext();
        }
    }

    void closeAll() {
        closeDue(IdleWheel.NEVER - 1);
    }

    private void closeNext() {
        Utils.closeQuietly(sockets.remove().socket(), "throttled socket");
    }
}
