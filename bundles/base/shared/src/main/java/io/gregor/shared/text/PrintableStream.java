package io.gregor.shared.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;
import org.jspecify.annotations.Nullable;

/**
 * A stream of UTF-8 that passes only {@link Printable#lines}, whoever writes to it and however the bytes are split. Shared:
 * any thread; a {@code PrintStream} lets one write at a time.
 */
public final class PrintableStream extends PrintStream {
    private final boolean isForMessages;

    private PrintableStream(OutputStream out, boolean isForMessages) {
        super(new Escaping(out), false, UTF_8);
        this.isForMessages = isForMessages;
    }

    /** For results, which have lines of their own. */
    public static PrintStream ofLines(OutputStream out) {
        return new PrintableStream(out, false);
    }

    /** For errors and notes: each {@code println} of a text is one line. */
    public static PrintStream ofMessages(OutputStream out) {
        return new PrintableStream(out, true);
    }

    @Override
    public void println(@Nullable String text) {
        super.println(isForMessages ? Printable.of(String.valueOf(text)) : text);
    }

    private static final class Escaping extends FilterOutputStream {
        private final CharsetDecoder decoder = UTF_8.newDecoder().onMalformedInput(CodingErrorAction.REPLACE);

        /** The first bytes of a character whose last ones have not come yet. */
        private ByteBuffer begun = ByteBuffer.allocate(0);

        Escaping(OutputStream out) {
            super(out);
        }

        @Override
        public void write(int one) throws IOException {
            write(new byte[] {(byte) one}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            ByteBuffer all = ByteBuffer.allocate(begun.remaining() + length);
            all.put(begun).put(bytes, offset, length).flip();
            CharBuffer text = CharBuffer.allocate(all.remaining());
            decoder.decode(all, text, false);
            begun = ByteBuffer.allocate(all.remaining()).put(all).flip();
            out.write(Printable.lines(text.flip().toString()).getBytes(UTF_8));
        }
    }
}
