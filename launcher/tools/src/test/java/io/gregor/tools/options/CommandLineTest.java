package io.gregor.tools.options;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CommandLineTest {
    @ParameterizedTest
    @CsvSource({"--key a=b, a=b", "--key=a=b, a=b", "--key=, ''", "-t --Sh-9_ISia_zwGINzRvyQ, --Sh-9_ISia_zwGINzRvyQ"})
    void aValueFollowsOrIsAttached(String typed, String value) {
        CommandLine line = atFirstOf(typed);

        assertThat(line.value()).isEqualTo(value);
        assertThat(line.hasNext()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"--key", "--key --dry-run", "--key --other=1"})
    void theNextOptionIsNoValue(String typed) {
        assertThatThrownBy(atFirstOf(typed)::value).hasMessage("--key needs a value; see gregor try --help");
    }

    @Test
    void anOptionalValueLeavesTheNextOption() {
        CommandLine line = atFirstOf("--wait -o");

        assertThat(line.optionalValue()).isEmpty();
        assertThat(line.next()).isEqualTo("-o");
    }

    @Test
    void aFlagTakesOnlyTheValueThatItMeans() {
        assertThat(atFirstOf("--standalone=true").hasNext()).isFalse();
        assertThatThrownBy(atFirstOf("--standalone=false")::hasNext)
                .hasMessageStartingWith("--standalone takes no value");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--password=hunter22", "ssl.key.password=hunter22"})
    void aRefusalRepeatsNoSecret(String typed) {
        assertThat(atFirstOf(typed).notUnderstood().getMessage())
                .contains("password")
                .doesNotContain("hunter22");
    }

    private static CommandLine atFirstOf(String typed) {
        CommandLine line = new CommandLine("try", List.of(typed.split(" ")));
        line.next();
        return line;
    }
}
