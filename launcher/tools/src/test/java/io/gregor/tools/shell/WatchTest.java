package io.gregor.tools.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WatchTest {
    @ParameterizedTest
    @CsvSource({
        "--watch a,2000",
        "a --watch,2000",
        "--watch 5 a,5000",
        "a --watch=0.5,500",
        "--watch 250ms a,250",
        "a --watch=1h,3600000",
        "a --watch 1m,60000"
    })
    void takesTheOptionOutOfWordsAndOfALine(String arguments, long intervalMs) {
        String line = "topic:list " + arguments;
        Watch ofWords = Watch.find(List.of(line.split(" "))).orElseThrow();
        Watch ofLine = Watch.find(List.of(line)).orElseThrow();

        assertThat(ofWords.asTyped()).containsExactly("topic:list", "a");
        assertThat(ofLine.asTyped()).containsExactly("topic:list a");
        assertThat(ofWords.intervalMs()).isEqualTo(ofLine.intervalMs()).isEqualTo(intervalMs);
    }

    @Test
    void keepsAWideSpaceInAName() {
        assertThat(Watch.find(List.of("group:lag a\u3000b --watch"))
                        .orElseThrow()
                        .asTyped())
                .containsExactly("group:lag a\u3000b");
    }

    @Test
    void keepsTheQuotesOfALine() {
        assertThat(Watch.find(List.of("group:lag 'a; --watch  b' --watch"))
                        .orElseThrow()
                        .asJson())
                .containsExactly("group:lag --output=json 'a; --watch  b'");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "config:set a=1 --watch",
                "topic:list --watch; change:undo",
                "topic:list (change:undo) --watch",
                "topic:list -- --watch",
                "topic:list --watch --help",
                ""
            })
    void repeatsNothingElse(String line) {
        assertThat(Watch.find(List.of(line))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"--watch=soon", "--watch 0", "--watch=", "--watch 5ms"})
    void refusesAnInvalidInterval(String option) {
        assertThatThrownBy(() -> Watch.find(List.of("topic:list " + option))).hasMessageContaining("100ms or more");
    }
}
