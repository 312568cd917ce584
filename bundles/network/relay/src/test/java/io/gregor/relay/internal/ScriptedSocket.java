package io.gregor.relay.internal;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;

/** A non-blocking socket whose peer is the test. Owned by the test thread. */
final class ScriptedSocket implements ByteChannel {
    private final ByteArrayOutputStream written = new ByteArrayOutputStream();
    private ByteBuffer arrived = ByteBuffer.allocate(0);

    ScriptedSocket arrive(byte[] bytes, int from, int count) {
        arrived = ByteBuffer.allocate(arrived.remaining() + count)
                .put(arrived)
                .put(bytes, from, count)
                .flip();
        return this;
    }

    ScriptedSocket arrive(byte[] bytes) {
        return arrive(bytes, 0, bytes.length);
    }

    int unreadBytes() {
        return arrived.remaining();
    }

    /** Returns what was written since the last call. */
    byte[] takeWritten() {
        byte[] bytes = written.toByteArray();
        written.reset();
        return bytes;
    }

    @Override
    public int read(ByteBuffer into) {
        byte[] bytes = new byte[Math.min(into.remaining(), arrived.remaining())];
        arrived.get(bytes);
        into.put(bytes);
        return bytes.length;
    }

    @Override
    public int write(ByteBuffer from) {
        byte[] bytes = new byte[from.remaining()];
        from.get(bytes);
        written.writeBytes(bytes);
        return bytes.length;
    }

    @Override
    public boolean isOpen() {
        return true;
    }

    @Override
    public void close() {}
}
