package io.gregor.plugins.internal.named;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.testing.Fuzzer;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ConfiguredClassFuzzTest {
    @Test
    void onlyTheFirstWordOfAJaasConfigurationIsShown() {
        Fuzzer.ofText(" a.b.Login$In required password=\"very.secret\"; c.Other optional;")
                .words(".", "..", "/")
                .allocating(1 << 20, 1024)
                .check(
                        input -> ConfiguredClass.in(Map.of("sasl.jaas.config", new String(input, UTF_8))),
                        (input, classes) -> assertThat(classes)
                                .hasSizeLessThan(2)
                                .map(ConfiguredClass::className)
                                .allSatisfy(name -> {
                                    assertThat(new String(input, UTF_8).strip()).startsWith(name);
                                    assertThat(name).doesNotContain(" ", "=", "/", "..");
                                }));
    }
}
