package io.gregor.benchmarks.floor;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import org.apache.kafka.common.network.Send;
import org.apache.kafka.common.network.TransferableChannel;

/** Reads as much as has arrived, and writes each response to its end. Owned by the main thread. */
final class FloorConnection implements TransferableChannel {
    private static final int FRAME_BYTES = 1_200_000;
    private static final int CHUNK_BYTES = 128 * 1_024;
    private static final ByteBuffer CHUNK = ByteBuffer.allocateDirect(CHUNK_BYTES);
    private static final ByteBuffer ENCRYPTED = ByteBuffer.allocateDirect(2 * CHUNK_BYTES);

    private final SocketChannel socket;
    private final int port;
    private final ByteBuffer plain = ByteBuffer.allocateDirect(FRAME_BYTES);
    private final ByteBuffer received;
    private final SSLEngine engine;
    private FloorRequests.Response waiting;

    /** Without a context, the connection is plain. */
    FloorConnection(SocketChannel socket, SSLContext tls) {
        this.socket = socket;
        port = socket.socket().getLocalPort();
        received = tls == null ? plain : ByteBuffer.allocateDirect(CHUNK_BYTES);
        engine = tls == null ? null : tls.createSSLEngine();
        if (engine != null) {
            engine.setUseClientMode(false);
        }
    }

    void serve(FloorRequests requests) throws IOException {
        if (engine == null && plain.position() >= Integer.BYTES) {
            plain.limit(plain.getInt(0) + 2 * Integer.BYTES); // so that little of the next frame has to be moved
        }
        if (socket.read(received) < 0) {
            throw new EOFException();
        }
        if (engine != null) {
            decrypt();
        }
        int start = 0;
        while (plain.position() - start >= Integer.BYTES
                && plain.position() - start - Integer.BYTES >= plain.getInt(start)) {
            respond(true);
            waiting = requests.serve(plain.slice(start + Integer.BYTES, plain.getInt(start)), port);
            respond(false);
            start += Integer.BYTES + plain.getInt(start);
        }
        if (start > 0) {
            plain.flip().position(start).compact();
        }
    }

    boolean isWaiting() {
        return waiting != null && isOpen();
    }

    /** Sends the response that waits, if it is ready or its time is over. */
    void respond(boolean isTimeOver) throws IOException {
        if (isWaiting() && (isTimeOver || waiting.isReady().getAsBoolean())) {
            Send send = waiting.send().get();
            waiting = null;
            while (!send.completed()) {
                send.writeTo(this);
            }
        }
    }

    private void decrypt() throws IOException {
        received.flip();
        for (boolean goesOn = true; goesOn; ) {
            HandshakeStatus status = engine.getHandshakeStatus();
            if (status == HandshakeStatus.NEED_TASK) {
                engine.getDelegatedTask().run();
            } else if (status == HandshakeStatus.NEED_WRAP) {
                write(ByteBuffer.allocate(0));
            } else {
                goesOn = received.hasRemaining()
                        && engine.unwrap(received, plain).getStatus() == SSLEngineResult.Status.OK;
            }
        }
        received.compact();
    }

    @Override
    public int write(ByteBuffer source) throws IOException {
        int count = source.remaining();
        ByteBuffer sent = engine == null ? source : encrypt(source);
        for (socket.write(sent); sent.hasRemaining(); socket.write(sent)) {
            awaitRoom();
        }
        return count;
    }

    private ByteBuffer encrypt(ByteBuffer source) throws IOException {
        ENCRYPTED.clear();
        do {
            if (engine.wrap(source, ENCRYPTED).getStatus() != SSLEngineResult.Status.OK) {
                throw new EOFException();
            }
        } while (source.hasRemaining());
        return ENCRYPTED.flip();
    }

    @Override
    public long write(ByteBuffer[] sources, int offset, int length) throws IOException {
        long count = 0;
        for (int i = offset; i < offset + length; i++) {
            count += write(sources[i]);
        }
        return count;
    }

    @Override
    public long write(ByteBuffer[] sources) throws IOException {
        return write(sources, 0, sources.length);
    }

    @Override
    public long transferFrom(FileChannel file, long position, long count) throws IOException {
        if (engine != null) {
            file.read(CHUNK.clear().limit((int) Math.min(count, CHUNK_BYTES)), position);
            return write(CHUNK.flip());
        }
        long sent = file.transferTo(position, count, socket);
        if (sent < count) {
            awaitRoom();
        }
        return sent;
    }

    private void awaitRoom() throws IOException {
        try (Selector selector = Selector.open()) {
            socket.register(selector, SelectionKey.OP_WRITE);
            selector.select();
        }
    }

    @Override
    public boolean hasPendingWrites() {
        return false;
    }

    @Override
    public boolean isOpen() {
        return socket.isOpen();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
