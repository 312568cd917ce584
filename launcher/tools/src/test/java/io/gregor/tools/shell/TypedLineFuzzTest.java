package io.gregor.tools.shell;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.testing.Fuzzer;
import java.util.List;
import org.jline.reader.CompletingParsedLine;
import org.junit.jupiter.api.Test;

class TypedLineFuzzTest {
    private final Fuzzer lines = Fuzzer.ofText(
                    "group:lag 'a; b' \"c\\\"\" d\\ e --watch 1.5s -o json", "topic:list --watch=500ms -- a", "a | (b)")
            .words("--watch", "\t", "\u3000", "|", "0");

    @Test
    void anEscapedTextIsOneWord() {
        lines.check(
                input -> Word.split(Word.escape("a" + new String(input, UTF_8))),
                (input, words) -> assertThat(words).map(Word::text).containsExactly("a" + new String(input, UTF_8)));
    }

    @Test
    void completionReplacesExactlyTheWordAtTheCursor() {
        Completion completion = new Completion(null);

        lines.allocating(65_536, 1024)
                .check(
                        input -> {
                            String line = new String(input, UTF_8);
                            return (CompletingParsedLine) completion.parse(line + "a", line.length(), null);
                        },
                        (input, parsed) -> {
                            String typed =
                                    parsed.line().substring(parsed.cursor() - parsed.rawWordLength(), parsed.cursor());
                            assertThat(Word.split(typed))
                                    .map(Word::text)
                                    .isEqualTo(typed.isEmpty() ? List.of() : List.of(parsed.word()));
                        });
    }

    @Test
    void whatIsWatchedIsOneCommandThatChangesNothing() {
        lines.refusing(IllegalArgumentException.class)
                .allocating(65_536, 2048)
                .check(
                        input -> Watch.find(List.of(new String(input, UTF_8))),
                        (input, found) -> found.ifPresent(watch -> {
                            assertThat(watch.intervalMs()).isGreaterThanOrEqualTo(100);
                            assertThat(watch.words().get(0)).matches("(?i).*:(list|show|lag|read)");
                            assertThat(Word.ofOneCommand(watch.asTyped().get(0)))
                                    .isEqualTo(watch.words());
                        }));
    }
}
