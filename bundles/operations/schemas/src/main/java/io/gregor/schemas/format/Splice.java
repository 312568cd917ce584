package io.gregor.schemas.format;

import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** A copy of some bytes in which ranges are replaced, from left to right. Owned by the calling thread. */
final class Splice {
    private static final int SPARE_BYTES = 64;

    private final byte[] source;
    private @Nullable ByteArrayOutputStream result;
    private int copied;

    Splice(byte[] source) {
        this.source = source;
    }

    void replace(int from, int to, byte[] with) {
        if (result == null) {
            result = new ByteArrayOutputStream(source.length + SPARE_BYTES);
        }
        result.write(source, copied, from - copied);
        result.writeBytes(with);
        copied = to;
    }

    /** Null if nothing was replaced. */
    byte @Nullable [] result() {
        if (result == null) {
            return null;
        }
        result.write(source, copied, source.length - copied);
        return result.toByteArray();
    }

    /** An unsigned number in groups of seven bits, as Avro and Protobuf write it. */
    static byte[] varint(long number) {
        byte[] bytes = new byte[(Long.SIZE - Long.numberOfLeadingZeros(number | 1) + 6) / 7];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) (((number >>> (7 * i)) & 0x7F) | (i + 1 < bytes.length ? 0x80 : 0));
        }
        return bytes;
    }

    static byte[] joined(byte[] first, byte[] second) {
        byte[] both = Arrays.copyOf(first, first.length + second.length);
        System.arraycopy(second, 0, both, first.length, second.length);
        return both;
    }
}
