package io.gregor.prometheus.internal;

import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** A growing buffer for lines of the text format. Owned by the thread that scrapes. */
final class Text extends OutputStream {
    private static final int MAX_DIGITS = 19;

    private byte[] bytes = new byte[8192];
    private int length;

    @Override
    public void write(int character) {
        reserve(1);
        bytes[length++] = (byte) character;
    }

    @Override
    public void write(byte[] more) {
        write(more, 0, more.length);
    }

    @Override
    public void write(byte[] more, int from, int count) {
        reserve(count);
        System.arraycopy(more, from, bytes, length, count);
        length += count;
    }

    void write(String more) {
        write(more.getBytes(StandardCharsets.UTF_8));
    }

    /** Writes the line of a sample, which starts with its name, its labels and a space. */
    void sample(byte[] start, double value) {
        write(start);
        long whole = (long) value;
        if ((double) whole == value && whole >= 0) {
            digits(whole);
        } else if (Double.isInfinite(value)) {
            write(value > 0 ? "+Inf" : "-Inf");
        } else {
            write(Double.toString(value));
        }
        write('\n');
    }

    int length() {
        return length;
    }

    /** Returns a copy of the text from this position to the end. */
    byte[] copy(int from) {
        return Arrays.copyOfRange(bytes, from, length);
    }

    void truncate(int to) {
        length = to;
    }

    private void digits(long number) {
        reserve(MAX_DIGITS);
        for (long rest = number / 10; rest > 0; rest /= 10) {
            length++;
        }
        int at = length++;
        long rest = number;
        do {
            bytes[at--] = (byte) ('0' + rest % 10);
            rest /= 10;
        } while (rest > 0);
    }

    private void reserve(int count) {
        if (count > bytes.length - length) {
            bytes = Arrays.copyOf(bytes, Math.max(bytes.length * 2, length + count));
        }
    }
}
