package io.gregor.plugins.internal.named;

import static io.gregor.testing.Growth.RUN;

import io.gregor.testing.Growth;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConfiguredClassGrowthTest {
    @ParameterizedTest
    @ValueSource(strings = {"metric.reporters", "sasl.jaas.config"})
    void theClassesInAValue(String key) {
        Growth.in(RUN).check(value -> ConfiguredClass.in(Map.of(key, value)));
    }
}
