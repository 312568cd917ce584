package io.gregor.schemas.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * The names of fields that the {@link JsonScanner} has met lately, so that it need not decode and hash them for each record. A name is
 * found only by all its bytes. Shared: any thread; the entries are immutable, and a lost one is made again.
 */
final class NameCache {
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;
    private static final int SLOT_BITS = 12;
    private static final @Nullable Name[] SLOTS = new Name[1 << SLOT_BITS];

    /**
     * @param head the first eight bytes, and {@code tail} the last eight
     * @param quoted all of them
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Name(long head, long tail, byte[] quoted, String text) {}

    private NameCache() {}

    /** The range is a text of JSON with its quotes. Throws if Jackson takes it for no name. */
    static String of(byte[] bytes, int from, int to, ObjectMapper mapper) throws IOException {
        int length = to - from;
        long head = head(bytes, from, length);
        long tail = length > Long.BYTES ? (long) LONGS.get(bytes, to - Long.BYTES) : 0;
        int slot = (int) (((head * GOLDEN_RATIO + tail + length) * GOLDEN_RATIO) >>> (Long.SIZE - SLOT_BITS));
        Name known = SLOTS[slot];
        if (known != null
                && known.head() == head
                && known.tail() == tail
                && known.quoted().length == length
                && (length <= 2 * Long.BYTES || Arrays.equals(known.quoted(), 0, length, bytes, from, to))) {
            return known.text();
        }
        byte[] quoted = Arrays.copyOfRange(bytes, from, to);
        Name made = new Name(head, tail, quoted, decoded(quoted, mapper));
        SLOTS[slot] = made;
        return made.text();
    }

    private static long head(byte[] bytes, int from, int length) {
        long eight = from <= bytes.length - Long.BYTES
                ? (long) LONGS.get(bytes, from)
                : (long) LONGS.get(Arrays.copyOfRange(bytes, from, from + Long.BYTES), 0);
        return length >= Long.BYTES ? eight : eight & ((1L << (length * Byte.SIZE)) - 1);
    }

    private static String decoded(byte[] quoted, ObjectMapper mapper) throws IOException {
        String plain = new String(quoted, 1, quoted.length - 2, UTF_8);
        if (plain.indexOf('\\') < 0) {
            return plain;
        }
        try (JsonParser parser = mapper.createParser(Utils.utf8("{\"" + plain + "\":0}"))) {
            parser.nextToken();
            return parser.nextFieldName();
        }
    }
}
