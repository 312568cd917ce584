package io.gregor.transport.internal.listener;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.node.Role;
import io.gregor.testing.FakeNodeConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PickedPortsTest {
    @TempDir
    Path home;

    @Test
    void onlyPortZeroGetsItsLastPort() {
        ports().remember(listener("A", 0), 41_000);
        ports().remember(listener("A", 9094), 9094);

        assertThat(tried(listener("A", 0))).isEqualTo(41_000);
        assertThat(tried(listener("A", 9095))).isEqualTo(9095);
        assertThat(tried(listener("B", 0))).isZero();
    }

    @Test
    void aPortBelongsToTheListenerThatHadItLast() {
        ports().remember(listener("A", 0), 41_000);
        ports().remember(listener("B", 0), 41_000);

        assertThat(tried(listener("A", 0))).isZero();
    }

    @Test
    void aPortThatTheConfigurationGivesToAnotherListenerIsLeftToIt() {
        ports().remember(listener("A", 0), 9092);

        assertThat(tried(listener("A", 0))).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"A=many", "A=70000", "A=\\u12"})
    void aDamagedFileIsReplaced(String content) throws IOException {
        Files.writeString(home.resolve("ports-broker.properties"), content);

        assertThat(tried(listener("A", 0))).isZero();

        ports().remember(listener("A", 0), 41_000);
        assertThat(tried(listener("A", 0))).isEqualTo(41_000);
    }

    private int tried(Endpoint wanted) {
        return ports().bind(wanted, FakeNodeConfig.of(Map.of("listeners", "PLAINTEXT://:9092")), Endpoint::port);
    }

    private PickedPorts ports() {
        return new PickedPorts(home, Role.BROKER);
    }

    private static Endpoint listener(String name, int port) {
        return new Endpoint(name, SecurityProtocol.PLAINTEXT, "127.0.0.1", port);
    }
}
