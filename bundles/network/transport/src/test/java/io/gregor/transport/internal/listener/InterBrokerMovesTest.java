package io.gregor.transport.internal.listener;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.internal.change.ConfigChange;
import io.gregor.testing.FakeNodeConfig;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InterBrokerMovesTest {
    private final Map<String, String> file = new HashMap<>(Map.of(
            "listeners",
            "IN://h:1,OUT://h:2",
            "listener.security.protocol.map",
            "IN:PLAINTEXT,OUT:PLAINTEXT",
            "inter.broker.listener.name",
            "IN"));

    @ParameterizedTest
    @CsvSource({
        "listeners, 'IN://h:3,OUT://h:2'",
        "advertised.listeners, 'IN://elsewhere:1,OUT://h:2'",
        "listener.security.protocol.map, 'IN:SSL,OUT:PLAINTEXT'",
        "inter.broker.listener.name, OUT"
    })
    void aMoveIsRefusedOnlyBesideABrokerThatWouldNotFollow(String key, String value) {
        assertThatCode(() -> check(key, value)).doesNotThrowAnyException();
        assertThatThrownBy(() -> check(key, value, 7)).hasMessageContaining("brokers=[7] run Kafka or an older Gregor");
    }

    @Test
    void otherListenersMoveBesideKafka() {
        assertThatCode(() -> check("listeners", "IN://h:1,OUT://h:3", 7)).doesNotThrowAnyException();
    }

    @Test
    void theAdvertisedPortMustMoveToo() {
        file.put("advertised.listeners", "IN://public:1");

        assertThatThrownBy(() -> check("listeners", "IN://h:3,OUT://h:2"))
                .hasMessageContaining("set advertised.listeners in the same change");
    }

    private void check(String key, String value, Integer... others) {
        Map<String, String> after = new HashMap<>(file);
        after.put(key, value);
        InterBrokerMoves.check(
                new ConfigChange(FakeNodeConfig.of(file), FakeNodeConfig.of(after), Set.of(key), false),
                List.of(others));
    }
}
