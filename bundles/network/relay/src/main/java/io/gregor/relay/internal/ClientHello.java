package io.gregor.relay.internal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.ProtocolException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;

/**
 * Reads a client's TLS greeting, which may come in pieces and fill several records, and finds its server name (RFC 8446, sections
 * 4.1.2 and 5.1; RFC 6066, section 3). It reads no byte beyond the greeting's last record. What is no greeting has no name, and is left
 * for the TLS layer to refuse. Owned by the acceptor thread.
 */
final class ClientHello {
    /** Twice what the JDK takes by default. */
    static final int MAX_BYTES = 64 * 1024;

    static final int HEADER_BYTES = 5;

    private static final int LENGTH_AT = 3;
    private static final int MAX_RECORD_BYTES = 16 * 1024;
    private static final byte HANDSHAKE = 22;
    private static final int CLIENT_HELLO = 1;
    private static final int VERSION_AND_RANDOM_BYTES = 34;
    private static final int SERVER_NAME = 0;

    private final ByteArrayOutputStream message = new ByteArrayOutputStream();

    /** The records so far. Its limit is the end of the header or the body that is being read. */
    private ByteBuffer records;

    private int recordAt;
    private int messageBytes = -1;

    /** Takes the first record's header. */
    ClientHello(ByteBuffer header) {
        records = ByteBuffer.allocate(HEADER_BYTES).put(header);
    }

    /** Returns whether the greeting is complete, or is none. */
    boolean read(ReadableByteChannel socket) throws IOException {
        while (FirstBytes.fill(socket, records)) {
            int bodyBytes = records.getChar(recordAt + LENGTH_AT);
            if (records.get(recordAt) != HANDSHAKE || bodyBytes == 0 || bodyBytes > MAX_RECORD_BYTES) {
                return true;
            }
            if (records.position() == recordAt + HEADER_BYTES) {
                expect(bodyBytes);
            } else if (addBody(bodyBytes)) {
                return true;
            } else {
                recordAt = records.position();
                expect(HEADER_BYTES);
            }
        }
        return false;
    }

    /** Returns whether no further record is needed. */
    private boolean addBody(int bodyBytes) {
        message.write(records.array(), recordAt + HEADER_BYTES, bodyBytes);
        if (messageBytes < 0 && message.size() >= Integer.BYTES) {
            int typeAndLength = ByteBuffer.wrap(message.toByteArray()).getInt();
            messageBytes = typeAndLength >>> 24 == CLIENT_HELLO ? Integer.BYTES + (typeAndLength & 0xffffff) : 0;
        }
        return messageBytes >= 0 && message.size() >= messageBytes;
    }

    private void expect(int bytes) throws ProtocolException {
        int end = records.position() + bytes;
        if (end > MAX_BYTES) {
            throw new ProtocolException("is too large: limitBytes=" + MAX_BYTES);
        }
        if (end > records.capacity()) {
            records = ByteBuffer.allocate(Math.min(MAX_BYTES, Math.max(end, 2 * records.capacity())))
                    .put(records.flip());
        }
        records.limit(end);
    }

    /** All that was read. */
    ByteBuffer bytes() {
        return records.duplicate().flip();
    }

    /** Empty if it has none, or is malformed. */
    String serverName() {
        if (messageBytes <= 0 || message.size() < messageBytes) {
            return "";
        }
        ByteBuffer hello = ByteBuffer.wrap(message.toByteArray(), 0, messageBytes);
        try {
            take(hello, Integer.BYTES + VERSION_AND_RANDOM_BYTES);
            take(hello, Byte.toUnsignedInt(hello.get())); // session id
            take(hello, hello.getChar()); // cipher suites
            take(hello, Byte.toUnsignedInt(hello.get())); // compression methods
            for (ByteBuffer extensions = take(hello, hello.getChar()); extensions.hasRemaining(); ) {
                int type = extensions.getChar();
                ByteBuffer data = take(extensions, extensions.getChar());
                if (type == SERVER_NAME) {
                    ByteBuffer names = take(data, data.getChar());
                    return names.get() == 0
                            ? ISO_8859_1.decode(take(names, names.getChar())).toString()
                            : "";
                }
            }
            return "";
        } catch (BufferUnderflowException malformed) {
            return "";
        }
    }

    private static ByteBuffer take(ByteBuffer from, int bytes) {
        if (bytes > from.remaining()) {
            throw new BufferUnderflowException();
        }
        ByteBuffer part = from.slice(from.position(), bytes);
        from.position(from.position() + bytes);
        return part;
    }
}
