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

    private final SocketBufferBudget budget;
    private final NetworkChannel socket;
    private long sendBytes;
    private long receiveBytes;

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
     * Call it after every {@link #LARGE_BYTES} that were read. The kernel grows the buffer by what the reader takes.
     *
     * @param setBytes the value of {@code socket.receive.buffer.bytes}
     */
    public void accountReceive(int setBytes) throws IOException {
        receiveBytes = budget.account(socket, StandardSocketOptions.SO_RCVBUF, setBytes, receiveBytes);
    }

    public void release() {
        budget.release(sendBytes + receiveBytes);
        sendBytes = 0;
        receiveBytes = 0;
    }
}
