package io.gregor.tools.check;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CheckOutputTest {
    @TempDir
    Path root;

    @Test
    void aValueOfTheFileCannotSteerTheTerminal() throws IOException {
        CheckedNode node = new CheckedNode(root);
        node.add("num.partitions=a\u001b[1m\u202eb");

        assertThat(node.check().text()).contains("\\u202eb").doesNotContain("\u001b", "\u202e");
    }

    @Test
    void norCanTheNameOfAFile() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream both = new PrintStream(bytes, true, UTF_8);

        CheckCommand.run(List.of(root + "/a\u001b[1m\nforged"), root, Map.of(), both, both);

        assertThat(bytes.toString(UTF_8)).contains("forged").doesNotContain("\u001b", "\nforged");
    }
}
