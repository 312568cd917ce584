package io.gregor.benchmarks.cluster;

import java.io.EOFException;
import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import org.apache.kafka.common.protocol.Errors;

/** A socket that sends one prebuilt request again and again. Owned by the thread of its load. */
public final class Connection {
    private final Request request;
    private final ResponseCheck check;
    private final SocketChannel socket;
    private final SelectionKey key;
    private final ByteBuffer frame;
    private ByteBuffer response = ByteBuffer.allocateDirect(4_096);
    private int correlationId;
    private long sentNs;
    private long receivedBytes;

    Connection(Request request, Selector selector) throws IOException {
        this.request = request;
        check = new ResponseCheck(request);
        frame = request.directFrame();
        socket = open(request.node());
        key = socket.register(selector, SelectionKey.OP_READ, this);
    }

    public static SocketChannel open(Node node) throws IOException {
        SocketChannel socket = SocketChannel.open(node.address());
        socket.setOption(StandardSocketOptions.TCP_NODELAY, true).configureBlocking(false);
        return socket;
    }

    void send() throws IOException {
        frame.clear().putInt(Request.CORRELATION_ID_POSITION, ++correlationId);
        response.clear();
        sentNs = System.nanoTime();
        write();
    }

    long sentNs() {
        return sentNs;
    }

    long receivedBytes() {
        return receivedBytes;
    }

    /** Writes or reads what the socket is ready for. Returns whether the response is complete. */
    boolean proceed() throws IOException {
        if (frame.hasRemaining()) {
            write();
            return false;
        }
        if (socket.read(response) < 0) {
            throw new EOFException("the node closed a connection: " + this);
        }
        if (response.position() < Integer.BYTES) {
            return false;
        }
        int frameBytes = Integer.BYTES + response.getInt(0);
        if (frameBytes > response.capacity()) {
            response = ByteBuffer.allocateDirect(frameBytes).put(response.flip());
        }
        return response.position() >= frameBytes;
    }

    private void write() throws IOException {
        socket.write(frame);
        key.interestOps(frame.hasRemaining() ? SelectionKey.OP_WRITE : SelectionKey.OP_READ);
    }

    /** The error of the complete response; see {@link ResponseCheck}. */
    Errors result() {
        receivedBytes += response.position();
        return check.check(response.flip().position(Integer.BYTES), correlationId);
    }

    void close() throws IOException {
        socket.close();
    }

    @Override
    public String toString() {
        return request.toString();
    }
}
