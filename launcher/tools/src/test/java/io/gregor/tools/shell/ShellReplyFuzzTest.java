package io.gregor.tools.shell;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.testing.Fuzzer;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.SequenceInputStream;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class ShellReplyFuzzTest {
    private record Printed(int status, String output, String errors) {}

    @Test
    void aReplyInAnyPiecesIsAFaultOrPrintedAsItWasSent() {
        Fuzzer.ofText("\0zwölf\n\00012\nbö\nse\n", "\0\0000\n", "busy\n\0001")
                .refusing(IOException.class)
                .allocating(65_536, 512)
                .check(ShellReplyFuzzTest::copy, (input, printed) -> {
                    boolean isRefusal = input[0] != 0;
                    String[] parts = new String(input, UTF_8)
                            .substring(isRefusal ? 0 : 1)
                            .split("\0", 2);
                    String[] end = parts[1].split("\n", 2);
                    String errors = end.length == 2 ? end[1] : "";
                    assertThat(printed)
                            .isEqualTo(new Printed(
                                    Integer.parseInt(end[0]),
                                    isRefusal ? "" : parts[0],
                                    isRefusal ? parts[0] + errors : errors));
                });
    }

    private static Printed copy(byte[] input) throws IOException {
        List<ByteArrayInputStream> pieces = Fuzzer.pieces(input).stream()
                .map(piece -> new ByteArrayInputStream(piece.array(), piece.arrayOffset(), piece.remaining()))
                .toList();
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        int status = new ShellReply(new SequenceInputStream(Collections.enumeration(pieces)))
                .copyTo(new PrintStream(output, true, UTF_8), new PrintStream(errors, true, UTF_8));
        return new Printed(status, output.toString(UTF_8), errors.toString(UTF_8));
    }
}
