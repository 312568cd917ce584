package io.gregor.transport.internal.limits;

import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.channels.NetworkChannel;

/**
 * What the two buffers of a connection hold of the {@link SocketBufferBudget}. The kernel grows them only during large transfers,
 * so small requests cost no further system call. Owned by the processor thread.
 */
public final class SocketBuffers {
    /** A transfer is large from this size on. */
    public static final int LARGE_BYTES = 64 * 1024;

    /** A grown receive buffer is looked at this many times while the node reads as much as the buffer holds. */
    private static final int LOOKS_PER_BUFFER = 8;

    private final SocketBufferBudget budget;
    private final NetworkChannel socket;
    private long sendBytes;
    private long receiveBytes;
    private long readSinceLookBytes;

    public SocketBuffers(SocketBufferBudget budget, NetworkChannel socket) {
        this.budget = budget;
        this.socket = socket;
    }

    /**
     * Call it before a large write, and before one into a socket that was full, which is when the kernel grows the buffer.
     *
     * @param setBytes the value of {@code socket.send.buffer.bytes}
     */
    public void accountSend(int setBytes) throws IOException {
        sendBytes = budget.account(socket, StandardSocketOptions.SO_SNDBUF, setBytes, sendBytes);
    }

    /**
     * Call it after each read. The kernel grows the buffer in proportion to what the reader takes, so the larger the buffer is,
     * the less often this asks for its size.
     *
     * @param setBytes the value of {@code socket.receive.buffer.bytes}
     */
    public void accountRead(int bytes, int setBytes) throws IOException {
        readSinceLookBytes += bytes;
        if (readSinceLookBytes >= Math.max(LARGE_BYTES, receiveBytes / LOOKS_PER_BUFFER)) {
            accountReceive(setBytes);
        }
    }

    /**
     * Accounts for the receive buffer as it is now.
     *
     * @param setBytes the value of {@code socket.receive.buffer.bytes}
     */
    public void accountReceive(int setBytes) throws IOException {
        readSinceLookBytes = 0;
        receiveBytes = budget.account(socket, StandardSocketOptions.SO_RCVBUF, setBytes, receiveBytes);
    }

    public void release() {
        budget.release(sendBytes + receiveBytes);
        sendBytes = 0;
        receiveBytes = 0;
    }
}
