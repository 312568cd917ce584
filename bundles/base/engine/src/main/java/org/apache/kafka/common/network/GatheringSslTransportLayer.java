package org.apache.kafka.common.network;

import io.gregor.engine.network.DelegatingSelectionKey;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.SelectionKey;
import javax.net.ssl.SSLEngine;
import org.apache.kafka.common.utils.internals.ByteUtils;
import org.jspecify.annotations.Nullable;

/**
 * Kafka's TLS layer, with one read or write of the socket for several TLS records instead of one for each. It is in Kafka's
 * package because the constructor of that layer is not public. Owned by the thread that serves the connection; that may
 * be another one at each call.
 */
public final class GatheringSslTransportLayer extends SslTransportLayer {
    /** The most plain text in one record (RFC 8446, section 5.1). */
    private static final int RECORD_BYTES = 16 * 1024;

    /** Four records with what the cipher adds. */
    private static final int GATHERED_BYTES = 4 * (RECORD_BYTES + 512);

    private static final ThreadLocal<ByteBuffer> BUFFERS =
            ThreadLocal.withInitial(() -> ByteBuffer.allocateDirect(GATHERED_BYTES));

    /** The thread's buffer during a large write, until the socket is full. */
    private @Nullable ByteBuffer gathered;

    /** Records that the socket did not take. They precede the one that Kafka's layer may hold. */
    private @Nullable ByteBuffer unsent;

    /** Records that were read ahead. They are in the thread's buffer during a read, and on the heap after it. */
    private ByteBuffer unread = ByteUtils.EMPTY_BUF;

    /** Where the present read puts the plain text. */
    private @Nullable ByteBuffer target;

    /** Whether the present read has emptied the socket. Kafka's layer would ask it once more. */
    private boolean isSocketEmpty;

    /** Takes the arguments of {@link SslTransportLayer#create}. */
    public GatheringSslTransportLayer(
            String channelId, SelectionKey key, SSLEngine engine, ChannelMetadataRegistry registry) {
        super(channelId, key, engine, registry);
    }

    @Override
    public int read(ByteBuffer plain) throws IOException {
        target = plain;
        isSocketEmpty = false;
        try {
            return super.read(plain);
        } finally {
            target = null;
            if (!unread.hasRemaining()) {
                unread = ByteUtils.EMPTY_BUF;
            } else if (unread.isDirect()) {
                unread = copy(unread);
            }
        }
    }

    @Override
    public boolean hasBytesBuffered() {
        return unread.hasRemaining() || super.hasBytesBuffered();
    }

    /** Kafka's layer calls this to fill its buffer, which has room for one record. */
    @Override
    protected int readFromSocketChannel() throws IOException {
        ByteBuffer plain = target;
        if (plain == null) {
            int early = DelegatingSelectionKey.readGreeting(selectionKey(), netReadBuffer());
            return early > 0 ? early : super.readFromSocketChannel();
        }
        ByteBuffer record = netReadBuffer();
        if (!unread.hasRemaining() && !isSocketEmpty) {
            int wanted = Math.min(GATHERED_BYTES, Math.max(record.remaining(), plain.remaining() - record.position()));
            ByteBuffer buffer = BUFFERS.get().clear().limit(wanted);
            try {
                if (socketChannel().read(buffer) < 0) {
                    return -1;
                }
                isSocketEmpty = buffer.hasRemaining();
            } finally {
                unread = buffer.flip();
            }
        }
        int count = Math.min(unread.remaining(), record.remaining());
        record.put(unread.slice(unread.position(), count));
        unread.position(unread.position() + count);
        return count;
    }

    @Override
    public int write(ByteBuffer source) throws IOException {
        if (!startGathering(source.remaining())) {
            return super.write(source);
        }
        try {
            return super.write(source);
        } finally {
            stopGathering();
        }
    }

    @Override
    public long transferFrom(FileChannel file, long position, long count) throws IOException {
        if (!startGathering(count)) {
            return super.transferFrom(file, position, count);
        }
        try {
            return super.transferFrom(file, position, count);
        } finally {
            stopGathering();
        }
    }

    @Override
    public boolean hasPendingWrites() {
        return unsent != null || super.hasPendingWrites();
    }

    /** Kafka's layer calls this with each record, and keeps the record if the result is false. */
    @Override
    protected boolean flush(ByteBuffer record) throws IOException {
        ByteBuffer buffer = gathered;
        if (buffer == null) {
            return sendUnsent() && super.flush(record);
        }
        if (record.remaining() > buffer.remaining() && !send(buffer)) {
            return false;
        }
        buffer.put(record);
        return true;
    }

    private boolean startGathering(long bytes) throws IOException {
        if (bytes <= RECORD_BYTES || gathered != null || !sendUnsent()) {
            return false;
        }
        gathered = BUFFERS.get().clear();
        return true;
    }

    private void stopGathering() throws IOException {
        ByteBuffer buffer = gathered;
        gathered = null;
        if (buffer != null) {
            send(buffer);
        }
    }

    /** Empties the buffer. If the socket does not take it all, keeps the rest, ends the gathering and returns false. */
    private boolean send(ByteBuffer buffer) throws IOException {
        try {
            return super.flush(buffer.flip());
        } finally {
            if (buffer.hasRemaining()) {
                unsent = copy(buffer);
                gathered = null;
            }
            buffer.clear();
        }
    }

    private static ByteBuffer copy(ByteBuffer rest) {
        return ByteBuffer.allocate(rest.remaining()).put(rest).flip();
    }

    private boolean sendUnsent() throws IOException {
        if (unsent != null && super.flush(unsent)) {
            unsent = null;
        }
        return unsent == null;
    }
}
