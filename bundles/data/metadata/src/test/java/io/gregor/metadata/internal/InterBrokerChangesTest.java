package io.gregor.metadata.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.internal.change.ConfigChange;
import io.gregor.internal.node.NodeConfig;
import io.gregor.testing.FakeNodeConfig;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.image.ClusterImage;
import org.apache.kafka.metadata.BrokerRegistration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InterBrokerChangesTest {
    private static final String PROXIES = "listener.name.plaintext.gregor.proxy.protocol.addresses";

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.0/24", "127.0.1.2", "0.0.0.0/0"})
    void refusesProxiesThatCoverABrokerUnlessTheyAreStoredOrInEffect(String range) {
        assertThatThrownBy(() -> setProxies("", range, 1, false)).hasMessageContaining("covers a broker's address");
        assertThat(setProxies("", range, 1, true)).isEmpty();
        assertThat(setProxies(range, range, 1, false)).isEmpty();
        assertThat(setProxies(range, "", 1, false)).isEmpty();
    }

    @Test
    void takesProxiesBesideTheBrokers() {
        assertThat(setProxies("", "127.0.0.2,127.128.0.0/9", 1, false)).isEmpty();
    }

    @Test
    void onlyWarnsIfBrokersMayComeThroughTheProxy() {
        assertThat(setProxies("", "127.0.0.1", 2, false)).contains("covers a broker's address=127.0.0.1");
    }

    private String setProxies(String before, String after, int advertisedPort, boolean isReplay) {
        Function<String, NodeConfig> config = range -> FakeNodeConfig.of(Map.of(
                "listeners",
                "PLAINTEXT://0.0.0.0:1",
                "advertised.listeners",
                "PLAINTEXT://127.0.0.1:" + advertisedPort,
                PROXIES,
                range));
        BrokerRegistration other = new BrokerRegistration.Builder()
                .setId(2)
                .setIncarnationId(Uuid.ONE_UUID)
                .setListeners(List.of(new Endpoint("PLAINTEXT", SecurityProtocol.PLAINTEXT, "127.0.1.2", 1)))
                .build();
        try (OutgoingSecurity security =
                new OutgoingSecurity(OutgoingSettings.toBrokers(config.apply(before)), getClass()::getClassLoader)) {
            InterBrokerChanges part =
                    new InterBrokerChanges(security, () -> new ClusterImage(Map.of(2, other), Map.of()));
            assertThat(part.owns(PROXIES)).isTrue();
            return part.prepare(new ConfigChange(config.apply(before), config.apply(after), Set.of(PROXIES), isReplay))
                    .commit()
                    .join();
        }
    }

    @Test
    void removingAListenerNamesTheBrokersThatCouldNotBeAsked() {
        NodeConfig before = FakeNodeConfig.of(Map.of("listeners", "PLAINTEXT://127.0.0.1:1,SSL://127.0.0.1:2"));
        NodeConfig after = FakeNodeConfig.of(Map.of("listeners", "PLAINTEXT://127.0.0.1:1"));
        BrokerRegistration fenced = new BrokerRegistration.Builder()
                .setId(2)
                .setIncarnationId(Uuid.ONE_UUID)
                .setFenced(true)
                .build();

        try (OutgoingSecurity security =
                new OutgoingSecurity(OutgoingSettings.toBrokers(before), getClass()::getClassLoader)) {
            String report = new InterBrokerChanges(security, () -> new ClusterImage(Map.of(2, fenced), Map.of()))
                    .prepare(new ConfigChange(before, after, Set.of("listeners"), false))
                    .commit()
                    .join();

            assertThat(report).contains("brokers=[2] could not be read");
        }
    }
}
