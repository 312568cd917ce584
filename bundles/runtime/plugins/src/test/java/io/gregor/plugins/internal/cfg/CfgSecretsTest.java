package io.gregor.plugins.internal.cfg;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CfgSecretsTest {
    @ParameterizedTest
    @CsvSource({
        "pin<String> = 42, pin<String> = [hidden]",
        "on = true, on = [hidden]",
        "'lines = a\nb', lines = [hidden]",
        "For input string: \"42\", For input string: [hidden]",
        "no login with hunter22, no login with [hidden]",
        "Bundle: 42 Enabled: true, Bundle: 42 Enabled: true"
    })
    void hidesValuesAndLeavesTheRest(String text, String shown) {
        CfgSecrets secrets = new CfgSecrets();
        secrets.replace(List.of(Map.of("pin", "42", "on", "true", "lines", "a\nb", "token", "hunter22")));

        assertThat(secrets.apply(text)).isEqualTo(shown);
    }
}
