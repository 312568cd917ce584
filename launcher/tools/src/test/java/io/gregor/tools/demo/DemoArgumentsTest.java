package io.gregor.tools.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class DemoArgumentsTest {
    @Test
    void staysOnlyOnATerminalByDefault() {
        assertThat(DemoArguments.parse(List.of(), true)).isEqualTo(new DemoArguments(9092, true, true));
        assertThat(DemoArguments.parse(List.of(), false).stays()).isFalse();
    }

    @Test
    void optionsReplaceTheDefaults() {
        assertThat(DemoArguments.parse(List.of("--exit", "--port=2000"), true))
                .isEqualTo(new DemoArguments(2000, false, true));
        assertThat(DemoArguments.parse(List.of("--port", "2000", "--stay"), false))
                .isEqualTo(new DemoArguments(2000, true, false));
    }

    @Test
    void namesWhatItDoesNotUnderstand() {
        assertThatThrownBy(() -> DemoArguments.parse(List.of("--port", "x"), true))
                .hasMessage("--port=x must be a port from 1 to 65532");
        assertThatThrownBy(() -> DemoArguments.parse(List.of("--home"), true))
                .hasMessage("argument not understood: --home; see gregor demo --help");
    }
}
