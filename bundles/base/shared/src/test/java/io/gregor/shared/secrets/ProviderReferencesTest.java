package io.gregor.shared.secrets;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.shared.secrets.ProviderReferences.Span;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.common.config.ConfigTransformer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProviderReferencesTest {
    @Test
    void findsWhatKafkaFinds() {
        Random random = new Random(1);
        String[] pieces = {"${", "}", ":", "a", "$", "{", "\n"};
        for (int round = 0; round < 5000; round++) {
            StringBuilder value = new StringBuilder();
            random.ints(12, 0, pieces.length).forEach(piece -> value.append(pieces[piece]));

            assertThat(ProviderReferences.in(value.toString()))
                    .as("%s", value)
                    .isEqualTo(ConfigTransformer.DEFAULT_PATTERN
                            .matcher(value)
                            .results()
                            .map(found -> new Span(found.start(), found.end()))
                            .toList());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"${a:", "${", "${a}"})
    void readsALongValueWithoutAReference(String piece) {
        assertThat(ProviderReferences.in(piece.repeat(500_000))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "advertised.listeners=A://${file:/f:k}:9092",
                "listeners=${file:/f:k}://:9092",
                "broker.rack=${env:K}",
                "listener.name.a.sasl.enabled.mechanisms=${env:K}",
                "listener.name.a.ssl.principal.mapping.rules=RULE:^.*$/${env:K}/",
                "listener.name.a.oauthbearer.sasl.oauthbearer.jwks.endpoint.url=https://a.example/${env:K}",
                "max.connections.per.ip.overrides=${env:K}.a.example:1",
                "listener.name.a.ssl.keystore.location=/keys/${env:K}/../a.p12",
                "num.io.threads=0${env:K}"
            })
    void aReferenceThatClientsCouldReadIsRefusedUnlessItIsStored(String assignment) {
        Map<String, String> values = values(assignment);

        assertThat(ProviderReferences.refusal(values, Map.of()))
                .hasValueSatisfying(reason -> assertThat(reason).startsWith(assignment + " must not refer"));
        assertThat(ProviderReferences.refusal(values, values)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "listener.name.a.ssl.keystore.password=${env:K}",
                "listener.name.a.plain.sasl.jaas.config=M required password=\"${env:K}\";",
                "listener.name.a.ssl.keystore.location=${env:K}/a.p12",
                "listener.name.a.ssl.truststore.type=${env:K}",
                "shop.url=https://${env:K}@a.example",
                "log.retention.ms=${env:K}",
                "advertised.listeners=A://a.example:9092"
            })
    void secretsStoresAndNumbersMayBeProvided(String assignment) {
        assertThat(ProviderReferences.refusal(values(assignment), Map.of())).isEmpty();
    }

    private static Map<String, String> values(String assignment) {
        String[] parts = assignment.split("=", 2);
        return Map.of(parts[0], parts[1]);
    }
}
