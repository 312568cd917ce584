package io.gregor.node.internal.config;

import static io.gregor.testing.Growth.RUN;

import io.gregor.shared.secrets.SecretValues;
import io.gregor.testing.Growth;
import java.util.Map;
import org.junit.jupiter.api.Test;

class JaasGrowthTest {
    @Test
    void theSecretsOfAJaasValue() {
        Growth.in("a.B required password=\"" + RUN + "\";", "a.B required " + RUN + "=word;")
                .repeating("\\\"", "a=", "claim")
                .check(jaas -> SecretValues.of(Map.of("sasl.jaas.config", jaas), key -> false)
                        .hiddenIn("a message"));
    }
}
