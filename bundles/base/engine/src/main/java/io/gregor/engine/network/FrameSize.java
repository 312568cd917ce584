package io.gregor.engine.network;

import java.nio.ByteBuffer;
import org.apache.kafka.common.network.InvalidReceiveException;

/**
 * Reads the size of a response for Kafka's {@code NetworkReceive}, which the build points here. A listener that has just changed
 * to TLS responds to plain text with an alert. Kafka would take that for a size of 336 MiB, and a heap that lacks them ends the
 * process. Shared: any thread.
 */
public final class FrameSize {
    /** An alert begins with its type, the major and the minor version of TLS, and the high byte of its length. */
    private static final int ALERT = 0x15_03_00_00;

    private static final int MINOR_VERSION = 0x00_00_03_00;

    private FrameSize() {}

    /**
     * Returns the next four bytes as a size.
     *
     * @throws InvalidReceiveException if they begin a TLS alert; Kafka's selector then closes the connection
     */
    public static int read(ByteBuffer bytes) {
        int sizeBytes = bytes.getInt();
        if ((sizeBytes & ~MINOR_VERSION) == ALERT) {
            throw new InvalidReceiveException("the listener expects TLS");
        }
        return sizeBytes;
    }
}
