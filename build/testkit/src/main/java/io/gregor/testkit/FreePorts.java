package io.gregor.testkit;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Shared: any thread. Hands out the free ports of a range in turn, from a random one on. Choose the range below the
 * ephemeral ports: otherwise a client of a node that is not up yet could get that port and connect to itself.
 */
public final class FreePorts {
    private final int first;
    private final int count;
    private final AtomicInteger turn;

    public FreePorts(int first, int count) {
        this.first = first;
        this.count = count;
        turn = new AtomicInteger(ThreadLocalRandom.current().nextInt(count));
    }

    /** A port comes again only after all others of the range. Throws if none is free. */
    public int next() {
        for (int tried = 0; tried < count; tried++) {
            int candidate = first + turn.getAndUpdate(index -> (index + 1) % count);
            if (isFree(candidate)) {
                return candidate;
            }
        }
        throw new IllegalStateException("no free port: first=" + first + " count=" + count);
    }

    /** Whether a listener could bind the port on the loopback address now. */
    public static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return socket.isBound();
        } catch (IOException taken) {
            return false;
        }
    }
}
