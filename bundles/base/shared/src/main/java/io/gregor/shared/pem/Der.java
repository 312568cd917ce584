package io.gregor.shared.pem;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;

/** One ASN.1 value in DER (X.690). Malformed bytes cause an IllegalArgumentException. Immutable. */
final class Der {
    static final int INTEGER = 0x02;
    static final int OCTET_STRING = 0x04;
    static final int NULL = 0x05;
    static final int OID = 0x06;
    static final int SEQUENCE = 0x30;

    /** Keys and certificates have fewer than ten levels. */
    static final int MAX_DEPTH = 32;

    private static final int CONSTRUCTED = 0x20;
    private static final int LONG_LENGTH = 0x80;

    private final int tag;
    private final byte[] content;

    Der(int tag, byte[] content) {
        this.tag = tag;
        this.content = content.clone();
    }

    static Der sequence(Der... fields) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (Der field : fields) {
            out.writeBytes(field.encoded());
        }
        return new Der(SEQUENCE, out.toByteArray());
    }

    static Der parse(byte[] bytes) {
        return read(ByteBuffer.wrap(bytes));
    }

    private static Der read(ByteBuffer in) {
        require(in.remaining() >= 2);
        int tag = Byte.toUnsignedInt(in.get());
        return new Der(tag, take(in, length(in)));
    }

    /** Refuses BER's indefinite length, which the JDK reads by recursion. */
    private static int length(ByteBuffer in) {
        int first = Byte.toUnsignedInt(in.get());
        BigInteger length =
                first < LONG_LENGTH ? BigInteger.valueOf(first) : new BigInteger(1, take(in, first - LONG_LENGTH));
        require(first != LONG_LENGTH && length.bitLength() < Integer.SIZE && length.intValue() <= in.remaining());
        return length.intValue();
    }

    /** Checks all levels, which makes the value safe for the JDK's parsers. */
    boolean isNestedTooDeeply() {
        ByteBuffer in = ByteBuffer.wrap(encoded());
        Deque<Integer> ends = new ArrayDeque<>();
        while (in.hasRemaining() && ends.size() <= MAX_DEPTH) {
            ends.removeIf(end -> end <= in.position());
            require(in.remaining() >= 2);
            boolean hasFields = (in.get() & CONSTRUCTED) != 0;
            int length = length(in);
            int end = in.position() + length;
            require(ends.isEmpty() || end <= ends.getFirst());
            if (hasFields) {
                ends.push(end);
            } else {
                in.position(end);
            }
        }
        return ends.size() > MAX_DEPTH;
    }

    private static byte[] take(ByteBuffer in, int length) {
        require(length >= 0 && length <= in.remaining());
        byte[] bytes = new byte[length];
        in.get(bytes);
        return bytes;
    }

    private static void require(boolean isWellFormed) {
        if (!isWellFormed) {
            throw new IllegalArgumentException("malformed DER");
        }
    }

    int tag() {
        return tag;
    }

    byte[] content() {
        return content.clone();
    }

    /** The content in hexadecimal, which is how this package writes object identifiers. */
    String hex() {
        return HexFormat.of().formatHex(content);
    }

    List<Der> fields() {
        List<Der> fields = new ArrayList<>();
        ByteBuffer in = ByteBuffer.wrap(content);
        while (in.hasRemaining()) {
            fields.add(read(in));
        }
        return fields;
    }

    Der field(int index) {
        List<Der> fields = fields();
        require(index < fields.size());
        return fields.get(index);
    }

    byte[] encoded() {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(tag);
        int lengthBytes = Math.max(1, Integer.BYTES - Integer.numberOfLeadingZeros(content.length) / Byte.SIZE);
        if (content.length >= LONG_LENGTH) {
            out.write(LONG_LENGTH + lengthBytes);
        }
        for (int i = lengthBytes - 1; i >= 0; i--) {
            out.write(content.length >>> (i * Byte.SIZE));
        }
        out.writeBytes(content);
        return out.toByteArray();
    }
}
