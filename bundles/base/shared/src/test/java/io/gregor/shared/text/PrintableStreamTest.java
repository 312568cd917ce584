package io.gregor.shared.text;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import org.junit.jupiter.api.Test;

class PrintableStreamTest {
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    @Test
    void escapesAllButLinesAndTabsHoweverTheBytesAreSplit() {
        PrintStream out = PrintableStream.ofLines(bytes);

        for (byte one : "é😀\t\u001b[1m\u009b\u202e\r\n".getBytes(UTF_8)) {
            out.write(one);
        }

        assertThat(bytes.toString(UTF_8)).isEqualTo("é😀\t\\x1b[1m\\u009b\\u202e\\r\n");
    }

    @Test
    void passesNoByteThatIsNotText() {
        PrintableStream.ofLines(bytes).writeBytes(new byte[] {'a', (byte) 0x9b, (byte) 0xe2, 0x1b});

        assertThat(bytes.toByteArray()).isEqualTo("a\ufffd\ufffd\\x1b".getBytes(UTF_8));
    }

    @Test
    void aMessageIsOneLine() {
        PrintableStream.ofMessages(bytes).println("no group=a\nforged");

        assertThat(bytes.toString(UTF_8)).isEqualTo("no group=a\\nforged\n");
    }

    @Test
    void jsonStaysJson() {
        PrintableStream.ofLines(bytes).print("\"\u007f\"");

        assertThat(bytes.toString(UTF_8)).isEqualTo("\"\\u007f\"");
    }
}
