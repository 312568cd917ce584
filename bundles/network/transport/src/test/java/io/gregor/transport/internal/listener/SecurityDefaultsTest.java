package io.gregor.transport.internal.listener;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.node.NodeConfig;
import io.gregor.testing.FakeNodeConfig;
import java.util.Map;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SecurityDefaultsTest {
    @ParameterizedTest
    @CsvSource({
        "SSL, ssl.enabled.protocols, true",
        "SASL_SSL, ssl.enabled.protocols, true",
        "SASL_PLAINTEXT, ssl.enabled.protocols, false",
        "SSL, ssl.client.auth, true",
        "SASL_SSL, ssl.client.auth, false",
        "SASL_PLAINTEXT, sasl.login.refresh.window.factor, true",
        "SSL, sasl.kerberos.service.name, false",
        "PLAINTEXT, principal.builder.class, true",
        "SSL, ssl.protocol, false",
        "SSL, ssl.keystore.location, false",
        "SSL, max.connections, false",
    })
    void aListenerInheritsWhatItUsesAndDoesNotSetItself(SecurityProtocol protocol, String key, boolean isInherited) {
        NodeConfig config = FakeNodeConfig.of(Map.of("listener.name.ext.ssl.protocol", "TLSv1.3"));

        assertThat(SecurityDefaults.isInherited(new Endpoint("EXT", protocol, "h", 9094), key, config))
                .isEqualTo(isInherited);
    }
}
