package io.gregor.tools.demo;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.tools.demo.ReplicaView.State;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class ScreenTest {
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private final PrintStream out = new PrintStream(output, true, UTF_8);

    @Test
    void plainOutputIsAsciiWithoutPreviews() {
        Screen screen = new Screen(out, false, false, false);
        screen.preview("waiting");
        screen.print(ClusterDrawing.of(
                List.of(new ReplicaView(1, "127.0.0.1:9092", State.LEADER, OptionalLong.of(2000))), screen));

        assertThat(output.toString(UTF_8).lines())
                .containsExactly(
                        "     +- broker 1 ----------+",
                        "     |  LEADER, in sync    |",
                        "     |  end offset 2,000   |",
                        "     +- 127.0.0.1:9092 ----+");
    }

    @Test
    void lastLineErasesThePreviewAndEndsTheOutput() {
        Screen screen = new Screen(out, true, true, true);
        screen.preview("one\ntwo");
        screen.printLast("stopped");
        screen.print("late");

        assertThat(output.toString(UTF_8)).endsWith("\033[2A\033[J\rstopped\n");
    }
}
