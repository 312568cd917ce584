package io.gregor.metadata.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.internal.node.NodeConfig;
import io.gregor.testing.FakeNodeConfig;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Map;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OutgoingSecurityTest {
    private static final String PREFIX = "listener.name.controller.";
    private static final String JAAS = PREFIX + "plain.sasl.jaas.config";

    @TempDir
    Path folder;

    @Test
    void aReplacedStoreIsUsedUnlessItIsInvalid() throws Exception {
        Path file = folder.resolve("trust.jks");
        writeStore(file);
        try (OutgoingSecurity security = security("SSL", PREFIX + "ssl.truststore.location", file.toString())) {
            SharedChannelBuilder first = security.acquire(SecurityProtocol.SSL);
            assertThat(security.acquire(SecurityProtocol.SSL)).isSameAs(first);

            Files.writeString(file, "half");
            assertThat(security.acquire(SecurityProtocol.SSL)).isSameAs(first);

            writeStore(file);
            assertThat(security.acquire(SecurityProtocol.SSL)).isNotSameAs(first);
        }
    }

    @Test
    void aMalformedLoginIsNamedButNotQuoted() {
        try (OutgoingSecurity security = security("SASL_PLAINTEXT", JAAS, "Module required hunter;")) {
            assertThatThrownBy(() -> security.load(SecurityProtocol.SASL_PLAINTEXT))
                    .hasMessageContaining(JAAS)
                    .hasMessageNotContaining("hunter");
        }
    }

    @Test
    void aNodeMustAcceptItsOwnLogin() {
        String login = PlainLoginModule.class.getName() + " required username=a password=new user_a=old;";
        try (OutgoingSecurity security = security("SASL_PLAINTEXT", JAAS, login)) {
            assertThatThrownBy(() -> OwnLogin.check(security.settings())).hasMessageContaining("logs in to itself");
        }
    }

    private OutgoingSecurity security(String protocol, String key, String value) {
        NodeConfig config = FakeNodeConfig.of(Map.of(
                "listener.security.protocol.map",
                "CONTROLLER:" + protocol,
                "sasl.mechanism.controller.protocol",
                "PLAIN",
                key,
                value));
        return new OutgoingSecurity(OutgoingSettings.toControllers(config), getClass()::getClassLoader);
    }

    private static void writeStore(Path file) throws Exception {
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        try (OutputStream out = Files.newOutputStream(file)) {
            store.store(out, new char[0]);
        }
    }
}
