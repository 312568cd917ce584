package io.gregor.security.sasl.internal;

import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.security.Principal;
import org.apache.kafka.common.network.TransportLayer;

/**
 * An in-memory transport layer for Kafka's authenticator. Reads return one frame that was put here, and writes are
 * buffered until {@link #flush}. Owned by the processor thread, or by the handshake thread while a task runs.
 */
final class BufferingTransportLayer implements TransportLayer {
    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    private final TransportLayer layer;
    private ByteBuffer frame = NOTHING;
    private ByteBuffer output = NOTHING;

    BufferingTransportLayer(TransportLayer layer) {
        this.layer = layer;
    }

    /** Sets the next frame to be read, including its length prefix. */
    void hold(ByteBuffer next) {
        frame = next;
    }

    /** Writes as much buffered output as the socket takes. Returns whether all is sent. Processor thread only. */
    boolean flush() throws IOException {
        if (!output.hasRemaining() && !layer.hasPendingWrites()) {
            return true;
        }
        int written;
        do {
            written = layer.write(output); // an empty write flushes the layer's encrypted bytes
        } while (written > 0 && output.hasRemaining());
        if (output.hasRemaining() || layer.hasPendingWrites()) {
            layer.addInterestOps(SelectionKey.OP_WRITE);
            return false;
        }
        output = NOTHING;
        layer.removeInterestOps(SelectionKey.OP_WRITE);
        return true;
    }

    @Override
    public int read(ByteBuffer target) {
        int count = Math.min(target.remaining(), frame.remaining());
        target.put(frame.slice(frame.position(), count));
        frame.position(frame.position() + count);
        return count;
    }

    @Override
    public long read(ByteBuffer[] targets, int offset, int length) {
        long count = 0;
        for (int index = offset; index < offset + length; index++) {
            count += read(targets[index]);
        }
        return count;
    }

    @Override
    public long read(ByteBuffer[] targets) {
        return read(targets, 0, targets.length);
    }

    @Override
    public int write(ByteBuffer source) {
        int count = source.remaining();
        output = ByteBuffer.allocate(output.remaining() + count)
                .put(output)
                .put(source)
                .flip();
        return count;
    }

    @Override
    public long write(ByteBuffer[] sources, int offset, int length) {
        long count = 0;
        for (int index = offset; index < offset + length; index++) {
            count += write(sources[index]);
        }
        return count;
    }

    @Override
    public long write(ByteBuffer[] sources) {
        return write(sources, 0, sources.length);
    }

    @Override
    public long transferFrom(FileChannel file, long position, long count) {
        throw new UnsupportedOperationException("no files are sent before a client is authenticated");
    }

    @Override
    public boolean hasPendingWrites() {
        return false;
    }

    @Override
    public boolean ready() {
        return true;
    }

    @Override
    public boolean finishConnect() {
        return true;
    }

    @Override
    public boolean isConnected() {
        return true;
    }

    @Override
    public void disconnect() {
        // the processor closes the connection
    }

    @Override
    public SocketChannel socketChannel() {
        return layer.socketChannel();
    }

    @Override
    public SelectionKey selectionKey() {
        return layer.selectionKey();
    }

    @Override
    public void handshake() {
        // the underlying layer has completed its handshake
    }

    @Override
    public Principal peerPrincipal() throws IOException {
        return layer.peerPrincipal();
    }

    @Override
    public void addInterestOps(int ops) {
        // writes always succeed, so there is nothing to wait for
    }

    @Override
    public void removeInterestOps(int ops) {
        // no interest ops are ever added
    }

    @Override
    public boolean isMute() {
        return false;
    }

    @Override
    public boolean hasBytesBuffered() {
        return frame.hasRemaining();
    }

    @Override
    public boolean isOpen() {
        Socket socket = layer.socketChannel().socket();
        return !socket.isClosed();
    }

    @Override
    public void close() {
        // the processor closes the connection
    }
}
