package io.gregor.console.internal.web;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GuardsTest {
    private final Guards guards = new Guards(Set.of("localhost", "broker1.example.com"), false);

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1:9404", "[::1]:8080", "LOCALHOST", "broker1.example.com:443"})
    void takesAddressesAndItsOwnNames(String host) {
        assertThatCode(() -> guards.checkHost(host)).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "example.org", "127.0.0.1.example.org", "localhost.example.org:1", "localhost:1@x", "[x]"})
    void refusesOtherHosts(String host) {
        assertThatThrownBy(() -> guards.checkHost(host)).hasMessageContaining("gregor.console.hosts");
    }

    @Test
    void secretsCrossANetworkInClearOnlyIfTheOperatorAsksForIt() {
        assertThatThrownBy(() -> guards.checkTakesSecrets(false))
                .hasMessageContaining("gregor.console.allow.plaintext=true");
        assertThatCode(() -> new Guards(Set.of(), true).checkTakesSecrets(false))
                .doesNotThrowAnyException();
    }
}
