package io.gregor.prometheus.internal;

import java.io.ByteArrayOutputStream;
import java.util.zip.Deflater;
import org.jspecify.annotations.Nullable;

/** Whole families of a page. Shared: any thread; two threads may both compress it, with the same result. */
final class Part {
    private final byte[] text;
    private volatile byte @Nullable [] deflated;

    Part(byte[] text) {
        this.text = text;
    }

    byte[] text() {
        return text;
    }

    /** The text as deflate blocks that refer to nothing before them, so that they fit anywhere into a stream. */
    byte[] deflated(Deflater deflater, byte[] buffer) {
        byte[] known = deflated;
        if (known == null) {
            ByteArrayOutputStream blocks = new ByteArrayOutputStream(text.length / 8);
            deflater.reset();
            deflater.setInput(text);
            int count;
            do {
                count = deflater.deflate(buffer, 0, buffer.length, Deflater.SYNC_FLUSH);
                blocks.write(buffer, 0, count);
            } while (count == buffer.length);
            known = blocks.toByteArray();
            deflated = known;
        }
        return known;
    }
}
