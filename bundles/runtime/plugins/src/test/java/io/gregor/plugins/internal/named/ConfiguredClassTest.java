package io.gregor.plugins.internal.named;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.plugins.internal.named.ConfiguredClass.Replacement;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfiguredClassTest {
    @Test
    void findsListsAndLoginModulesButNeitherKafkasClassesNorPasswords() {
        Map<String, String> values = Map.of(
                "metric.reporters", "org.apache.kafka.common.metrics.JmxReporter, a.One,a.Two",
                "sasl.jaas.config", "a.Login required password=\"very.secret\";",
                "ssl.key.password", "also.secret");

        assertThat(ConfiguredClass.in(values))
                .map(String::valueOf)
                .containsExactly("metric.reporters=a.One", "metric.reporters=a.Two", "sasl.jaas.config=a.Login");
    }

    @ParameterizedTest
    @CsvSource({
        "authorizer.class.name, LIVE",
        "listener.name.x.principal.builder.class, FOR_NEW_CONNECTIONS",
        "listener.name.x.oauthbearer.sasl.login.callback.handler.class, FOR_LISTENERS",
        "listener.name.x.plain.sasl.jaas.config, AT_RESTART",
        "remote.log.storage.manager.class.name, AT_RESTART",
        "config.providers.vault.class, AT_NEXT_READ",
        "acme.backend.class, WITH_ITS_READER"
    })
    void tellsHowEachIsReplaced(String key, Replacement expected) {
        assertThat(new ConfiguredClass(key, "a.B").replacement()).isEqualTo(expected);
    }
}
