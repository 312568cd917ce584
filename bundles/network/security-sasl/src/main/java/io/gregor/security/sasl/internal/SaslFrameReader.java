package io.gregor.security.sasl.internal;

import io.gregor.internal.login.NoKafkaClient;
import io.gregor.shared.network.ForeignProtocol;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.util.Optional;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.jspecify.annotations.Nullable;

/**
 * Reads the frames of an unauthenticated client. It never reads past the current frame, which may be the last of the
 * authentication. The buffer grows with the bytes that have arrived. Owned by the processor thread.
 */
final class SaslFrameReader {
    private static final int LENGTH_BYTES = Integer.BYTES;
    private static final int SMALLEST_BYTES = 512;

    private final int maxBytes;
    private ByteBuffer frame = ByteBuffer.allocate(LENGTH_BYTES);
    private int frameBytes;

    SaslFrameReader(int maxBytes) {
        this.maxBytes = Math.min(maxBytes, Integer.MAX_VALUE - LENGTH_BYTES);
    }

    /**
     * Returns the next frame including its length prefix; null while it is incomplete.
     *
     * @throws SaslAuthenticationException if its length exceeds the limit
     * @throws EOFException if the client has closed the connection
     */
    @Nullable
    ByteBuffer read(ReadableByteChannel channel) throws IOException {
        if (frame.position() < LENGTH_BYTES) {
            if (!isFilled(channel)) {
                return null;
            }
            int bodyBytes = frame.getInt(0);
            if (bodyBytes < 0 || bodyBytes > maxBytes) {
                throw refusal(bodyBytes);
            }
            frameBytes = LENGTH_BYTES + bodyBytes;
        }
        while (frame.position() < frameBytes) {
            if (!frame.hasRemaining()) {
                frame = larger();
            }
            if (!isFilled(channel)) {
                return null;
            }
        }
        ByteBuffer whole = frame.flip();
        frame = ByteBuffer.allocate(LENGTH_BYTES);
        return whole;
    }

    /** The buffer capacity of the current frame. */
    int bufferBytes() {
        return frame.capacity();
    }

    private boolean isFilled(ReadableByteChannel channel) throws IOException {
        int count;
        do {
            count = channel.read(frame);
        } while (count > 0 && frame.hasRemaining());
        if (count < 0) {
            throw new EOFException("closed by the client before it was authenticated");
        }
        return !frame.hasRemaining();
    }

    private ByteBuffer larger() {
        int bytes = Math.min(frameBytes, Math.max(SMALLEST_BYTES, 2 * frame.capacity()));
        return ByteBuffer.allocate(bytes).put(frame.flip());
    }

    private SaslAuthenticationException refusal(int bodyBytes) {
        Optional<ForeignProtocol> foreign = ForeignProtocol.of(bodyBytes);
        SaslAuthenticationException refusal = new SaslAuthenticationException(foreign.map(ForeignProtocol::explanation)
                .orElse("frame before authentication refused: sizeBytes=" + bodyBytes + " limitBytes=" + maxBytes
                        + " (sasl.server.max.receive.size)"));
        return foreign.map(ForeignProtocol::mayBeKafkaClient).orElse(true) ? refusal : NoKafkaClient.marked(refusal);
    }
}
