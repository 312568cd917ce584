package io.gregor.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;

/** Makes inputs by damaging samples. The same seed gives the same inputs. Owned by the thread of the fuzzer. */
final class Mutations {
    private static final int MAX_BYTES = 16 * 1024;
    private static final int[] LENGTHS = {
        0, 1, -1, -2, 127, 128, 255, 32_767, 65_535, 1 << 20, 1 << 26, Integer.MAX_VALUE, Integer.MIN_VALUE
    };
    private static final List<String> WORDS = List.of(
            "\0",
            "\n",
            "\r",
            " ",
            "\\",
            "\"",
            "'",
            "=",
            ",",
            ":",
            ";",
            "-",
            "#",
            "[",
            "]",
            "{",
            "}",
            "[]",
            "{}",
            "null",
            "é",
            "\ufeff",
            "\\ud800",
            "-1",
            "1e999",
            "2147483648",
            "9223372036854775807");

    private final SplittableRandom random;
    private final List<byte[]> samples;
    private final List<String> words = new ArrayList<>(WORDS);

    Mutations(long seed, List<byte[]> samples, List<String> ownWords) {
        this.random = new SplittableRandom(seed);
        this.samples = samples;
        words.addAll(ownWords);
    }

    /** Half of the inputs have a single mutation, so that many pass a parser's first checks. */
    byte[] next() {
        byte[] input = any(samples);
        do {
            input = mutated(input);
        } while (random.nextBoolean());
        return input;
    }

    private byte[] mutated(byte[] input) {
        int at = random.nextInt(input.length + 1);
        int length = LENGTHS[random.nextInt(LENGTHS.length)];
        int old = at < input.length ? input[at] : 0;
        return switch (random.nextInt(12)) {
            case 0 -> splice(input, at, 1, (byte) (old ^ (1 << random.nextInt(8))));
            case 1 -> splice(input, at, 1, (byte) (old + random.nextInt(-4, 5)));
            case 2 -> splice(input, at, 1, (byte) random.nextInt());
            case 3 -> splice(input, at, 2, (byte) (length >> 8), (byte) length);
            case 4 -> splice(input, at, 4, ByteBuffer.allocate(4).putInt(length).array());
            case 5 -> splice(input, at, random.nextBoolean() ? 1 : varint(length).length, varint(length));
            case 6 -> splice(input, at, count());
            case 7 -> Arrays.copyOf(input, at);
            case 8 -> splice(input, at, 0, piece(any(samples)));
            case 9 -> splice(input, at, 0, any(words).repeat(count()).getBytes(UTF_8));
            default -> withWord(input, at);
        };
    }

    /** Replaces the letters and digits around a position, which keeps the structure of a text. */
    private byte[] withWord(byte[] input, int at) {
        int start = at;
        int end = at;
        while (start > 0 && Character.isLetterOrDigit(input[start - 1])) {
            start--;
        }
        while (end < input.length && Character.isLetterOrDigit(input[end])) {
            end++;
        }
        return splice(input, start, end - start, any(words).getBytes(UTF_8));
    }

    private byte[] piece(byte[] sample) {
        int start = random.nextInt(sample.length + 1);
        return Arrays.copyOfRange(sample, start, Math.min(sample.length, start + count()));
    }

    /** From 1 to 4096, mostly small. */
    private int count() {
        return 1 + random.nextInt(1 << random.nextInt(random.nextBoolean() ? 4 : 13));
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static byte[] varint(int value) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        int rest = value;
        for (; rest >>> 7 != 0; rest >>>= 7) {
            out.write(rest | 0x80);
        }
        out.write(rest);
        return out.toByteArray();
    }

    static byte[] splice(byte[] input, int at, int removed, byte... added) {
        int end = Math.min(input.length, at + removed);
        byte[] result = ByteBuffer.allocate(at + added.length + input.length - end)
                .put(input, 0, at)
                .put(added)
                .put(input, end, input.length - end)
                .array();
        return result.length > MAX_BYTES ? Arrays.copyOf(result, MAX_BYTES) : result;
    }
}
