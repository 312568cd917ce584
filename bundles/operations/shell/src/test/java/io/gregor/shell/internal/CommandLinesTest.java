package io.gregor.shell.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.felix.gogo.runtime.CommandProcessorImpl;
import org.apache.felix.gogo.runtime.threadio.ThreadIOImpl;
import org.apache.felix.gogo.shell.Posix;
import org.apache.felix.gogo.shell.Procedural;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CommandLinesTest {
    /** Commands that return their text, as Gregor's do. */
    public static final class Samples {
        public String lines(String... words) {
            return String.join("\n", words);
        }

        public String fail() {
            throw new IllegalArgumentException("port=0 must be > 0");
        }

        public String stop() {
            return "stopped";
        }

        public String log(int most, String level) {
            return most + " " + level + " \u001b[2J";
        }
    }

    private static final ThreadIOImpl THREAD_IO = new ThreadIOImpl();

    private final CommandProcessorImpl processor = new CommandProcessorImpl(THREAD_IO);
    private final CommandRunner runner = new CommandRunner(processor, isWanted -> List.of());

    @BeforeAll
    static void takeStreams() {
        THREAD_IO.start();
    }

    @AfterAll
    static void giveStreamsBack() {
        THREAD_IO.stop();
    }

    @BeforeEach
    void addCommands() {
        List.of("lines", "fail", "stop").forEach(name -> processor.addCommand("sample", new Samples(), name));
        List.of("echo", "grep").forEach(name -> processor.addCommand("gogo", new Posix(), name));
        List.of("each", "if").forEach(name -> processor.addCommand("gogo", new Procedural(), name));
        processor.addCommand("felix", new Samples(), "log");
    }

    @AfterEach
    void stop() {
        processor.stop();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "sample:lines a; sample:lines b",
                "sample:lines a; echo b;",
                "echo a\nsample:lines b",
                "sample:lines a && sample:lines b",
                "sample:lines a c | grep a; sample:lines b",
                "x = b; echo (sample:lines a); echo $x",
                "each [a b] { echo $it }",
                "each [a b] { sample:lines $it }",
                "sample:lines a b c | grep -v c | grep -v d",
                "each [a b c] { echo $it } | grep -v c",
                "echo a; sample:lines c | grep d || echo b",
                "if { echo c | grep -q c } { echo a }; if { echo c | grep d } { echo c } { echo b }"
            })
    void printsEachResultOnceAndInOrder(String line) {
        assertThat(run(line)).isEqualTo("0 a\nb\n");
    }

    @Test
    void aFailureEndsTheLineAndKeepsWhatWasPrinted() {
        assertThat(run("sample:lines a; sample:fail; sample:lines b")).isEqualTo("1 a\nport=0 must be > 0\n");
    }

    @Test
    void aFailureWithinAPipeFailsTheLine() {
        assertThat(run("sample:fail | echo a")).startsWith("1 ").contains("port=0 must be > 0");
    }

    @Test
    void grepFailsWithoutAMatch() {
        assertThat(run("sample:lines a | grep b")).isEqualTo("1 ");
    }

    @Test
    void echoTakesEveryWord() {
        assertThat(run("echo", "--help", "$a;", "007")).isEqualTo("0 --help $a; 007\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"each [1] { stop }", "echo a | stop", "stop | grep s", "echo (stop)"})
    void aShortNameStillChangesNothing(String line) {
        assertThat(run(line)).doesNotStartWith("0").doesNotContain("stopped");
    }

    @Test
    void logNeedsNoArgumentAndEscapesWhatClientsWrote() {
        assertThat(run("log")).isEqualTo("0 100 debug \\x1b[2J\n");
        assertThat(run("log", "5")).startsWith("0 5 debug");
        assertThat(run("log 5 loud")).isEqualTo("1 level=loud must be debug, info, warn or error\n");
    }

    private String run(String... arguments) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        int status = runner.run(List.of(arguments), new Caller("jane"), output, output);
        return status + " " + output.toString(StandardCharsets.UTF_8);
    }
}
