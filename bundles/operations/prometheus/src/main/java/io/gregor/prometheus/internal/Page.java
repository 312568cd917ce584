package io.gregor.prometheus.internal;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.zip.CRC32;
import java.util.zip.Deflater;

/** The result of a scrape. Immutable. */
public final class Page {
    private static final byte[] GZIP_HEADER = {0x1f, (byte) 0x8b, Deflater.DEFLATED, 0, 0, 0, 0, 0, 0, (byte) 0xff};
    private static final byte[] LAST_BLOCK = {3, 0};

    private final String contentType;
    private final List<Part> parts;

    Page(String contentType, List<Part> parts) {
        this.contentType = contentType;
        this.parts = parts;
    }

    public String contentType() {
        return contentType;
    }

    /** The text, in pieces that the caller must not change. */
    public List<byte[]> text() {
        return parts.stream().map(Part::text).toList();
    }

    /** The text as one gzip member (RFC 1952). Compresses only the parts that no earlier page had. */
    public byte[] gzip() {
        ByteArrayOutputStream gzip = new ByteArrayOutputStream();
        CRC32 checksum = new CRC32();
        int length = 0;
        byte[] buffer = new byte[16 * 1024];
        Deflater deflater = new Deflater(Deflater.BEST_SPEED, true);
        gzip.writeBytes(GZIP_HEADER);
        try {
            for (Part part : parts) {
                gzip.writeBytes(part.deflated(deflater, buffer));
                checksum.update(part.text());
                length += part.text().length;
            }
        } finally {
            deflater.end();
        }
        gzip.writeBytes(LAST_BLOCK);
        gzip.writeBytes(ByteBuffer.allocate(2 * Integer.BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt((int) checksum.getValue())
                .putInt(length)
                .array());
        return gzip.toByteArray();
    }
}
