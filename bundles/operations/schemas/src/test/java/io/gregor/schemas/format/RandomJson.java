package io.gregor.schemas.format;

import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;

/** Writes JSON in all its spellings, near the limits of a parser, and sometimes damaged. Owned by the test thread. */
final class RandomJson {
    private static final List<String> NAMES = List.of(
            "a",
            "b",
            "c",
            "a",
            "b",
            "c",
            "",
            "a.b",
            "b.c",
            "a.",
            "\\u0061",
            "\\u0062",
            "a\\u002eb",
            "\\u0000",
            "\\u0000a",
            "a\\u0000",
            "\\ud83d\\ude00",
            "\\ud83d",
            "\\ude00a",
            "é",
            "名前",
            "😀",
            "a\\\"",
            "*",
            "abcdef",
            "abcdefg",
            "same head, 1, same tail",
            "same head, 2, same tail",
            "n".repeat(198));
    private static final List<String> PIECES = List.of(
            "x",
            "secret",
            " ",
            "12345678",
            "a\\\":",
            "{",
            "}",
            "]",
            ",",
            "\\\\",
            "\\/",
            "\\b\\f\\n\\r\\t",
            "\\u00e9",
            "\\uD83D\\uDE00",
            "\\ud800",
            "\\u0000",
            "é",
            "\u0800",
            "\ud7ff",
            "\ue000",
            "\uffff",
            "😀",
            "\udbff\udfff",
            "\u007f",
            "\u0080");
    private static final List<String> BARE = List.of(
            "true",
            "false",
            "null",
            "0",
            "-0",
            "-0.0",
            "7",
            "-12",
            "2147483647",
            "2147483648",
            "-2147483649",
            "999999999999999999",
            "9223372036854775807",
            "9223372036854775808",
            "19.5",
            "1e3",
            "1E+3",
            "2.5e-3",
            "1e999",
            "0.1234567890123456789012");
    private static final List<String> DOUBTFUL = List.of(
            "NaN",
            "-Infinity",
            "+INF",
            "01",
            "-",
            "1.",
            ".5",
            "+1",
            "1e",
            "0x1",
            "tru",
            "nulll",
            "True",
            "'a'",
            "/**/1",
            "\"\\x\"",
            "\"\\u12\"",
            "\"\t\"",
            "1".repeat(101),
            "1".repeat(1_001),
            "{\"" + "n".repeat(1_001) + "\":1}",
            "[1,]",
            "{\"a\":1,}");
    private static final List<String> SPACES = List.of("", "", "", "", "", " ", "\n  ", "\r\n\t");
    private static final byte[] DAMAGE =
            HexFormat.of().parseHex("00091f20222c2d2e30393a455b5c5d65757b7d7f808f909fa0bfc0c1c2dfe0edeff0f4f5ff");

    private final Random random;

    RandomJson(Random random) {
        this.random = random;
    }

    byte[] next() {
        int wrappers = random.nextInt(100) == 0 ? 55 + random.nextInt(50) : 0;
        String value = random.nextInt(30) == 0 ? value(1) : object(3);
        byte[] bytes = Utils.utf8("[".repeat(wrappers) + value + "]".repeat(wrappers) + any(SPACES));
        while (random.nextInt(4) == 0 && bytes.length > 0) {
            bytes = damaged(bytes);
        }
        return bytes;
    }

    private byte[] damaged(byte[] bytes) {
        int at = random.nextInt(bytes.length);
        Splice out = new Splice(bytes);
        byte[] other = {DAMAGE[random.nextInt(DAMAGE.length)]};
        switch (random.nextInt(5)) {
            case 0 -> out.replace(at, bytes.length, Splice.NOTHING);
            case 1 -> out.replace(at, at + 1, Splice.NOTHING);
            case 2 -> out.replace(at + 1, at + 1, other);
            default -> out.replace(at, at + 1, other);
        }
        return out.result();
    }

    private String object(int depth) {
        return some("{", "}", () -> '"' + any(NAMES) + '"' + any(SPACES) + ":" + any(SPACES) + value(depth - 1));
    }

    private String value(int depth) {
        if (random.nextInt(100) == 0) {
            return any(DOUBTFUL);
        }
        return switch (random.nextInt(depth > 0 ? 5 : 2)) {
            case 0 -> any(BARE);
            case 1 ->
                Stream.generate(() -> any(PIECES)).limit(random.nextInt(6)).collect(Collectors.joining("", "\"", "\""));
            case 2 -> some("[", "]", () -> value(depth - 1));
            default -> object(depth);
        };
    }

    private String some(String open, String close, Supplier<String> member) {
        return Stream.generate(() -> any(SPACES) + member.get() + any(SPACES))
                .limit(random.nextInt(5))
                .collect(Collectors.joining(",", open, close));
    }

    private String any(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
