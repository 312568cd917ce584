package io.gregor.transport.internal.listener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.internal.change.ConfigChange;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.Role;
import io.gregor.testing.FakeNodeConfig;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.config.ConfigException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WaitingRulesTest {

    private static final Map<String, String> BEFORE = Map.of(
            "listeners", "TLS://a:9095,PLAINTEXT://a:9092",
            "listener.security.protocol.map", "TLS:SSL,PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT",
            "listener.name.tls.ssl.keystore.location", "old");
    private static final WaitingListeners TLS_WAITS =
            new WaitingListeners(Map.of(tls(FakeNodeConfig.of(BEFORE)), "no key store"));

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "listeners | TLS://a:9095,PLAINTEXT://a:9192 | true | true",
                "listener.name.plaintext.ssl.keystore.location | new | true | true",
                "listeners | TLS://a:9195,PLAINTEXT://a:9092 | false | true",
                "listener.name.tls.ssl.keystore.location | new | true | false",
                "listener.security.protocol.map | TLS:SASL_SSL,PLAINTEXT:PLAINTEXT | true | false"
            })
    void aProposalIsRefusedOnlyForWhatItChangesOfAWaitingListener(
            String key, String value, boolean toleratesAddress, boolean toleratesSecurity) {
        ConfigChange change = change(key, value, false);
        WaitingRules rules = new WaitingRules(Role.BROKER, change, TLS_WAITS);
        WaitingRules whileOpen = new WaitingRules(Role.BROKER, change, WaitingListeners.NONE);
        Endpoint next = tls(change.after());

        assertThat(rules.toleratesAddress(next)).isEqualTo(toleratesAddress);
        assertThat(rules.toleratesSecurity(next)).isEqualTo(toleratesSecurity);
        assertThat(whileOpen.toleratesAddress(next) || whileOpen.toleratesSecurity(next))
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "listener.name.tls.ssl.keystore.location, new, true",
        "listener.name.tls.ssl.keystore.location, old, false",
        "ssl.cipher.suites, none, false"
    })
    void anOpenListenerWaitsOnlyForAStoredValueOfItsOwnThatIsNew(String key, String value, boolean waits) {
        ConfigChange change = change(key, value, true);

        assertThat(new WaitingRules(Role.BROKER, change, WaitingListeners.NONE).toleratesSecurity(tls(change.after())))
                .isEqualTo(waits);
    }

    @Test
    void brokersCannotBeMovedToAWaitingListener() {
        WaitingRules rules =
                new WaitingRules(Role.BROKER, change("inter.broker.listener.name", "TLS", false), TLS_WAITS);

        assertThatThrownBy(() -> rules.refuseNewInterBroker("no key store"))
                .hasMessageContaining("listener=TLS is waiting: no key store");
    }

    @Test
    void theCauseHidesSecrets() {
        ConfigChange change = change("listener.name.tls.ssl.key.password", "sesame-1234", true);

        assertThat(new WaitingRules(Role.BROKER, change, TLS_WAITS)
                        .cause(tls(change.after()), new ConfigException("wrong: sesame-1234")))
                .startsWith("wrong")
                .doesNotContain("sesame");
    }

    @Test
    void aWaitingListenerIsNotAdvertised() {
        assertThat(TLS_WAITS.advertised(FakeNodeConfig.of(BEFORE), Role.BROKER))
                .extracting(Endpoint::listener)
                .containsExactly("PLAINTEXT");
    }

    private static ConfigChange change(String key, String value, boolean isReplay) {
        Map<String, String> after = new HashMap<>(BEFORE);
        after.put(key, value);
        return new ConfigChange(FakeNodeConfig.of(BEFORE), FakeNodeConfig.of(after), Set.of(key), isReplay);
    }

    private static Endpoint tls(NodeConfig config) {
        return config.listeners(Role.BROKER).get(0);
    }
}
