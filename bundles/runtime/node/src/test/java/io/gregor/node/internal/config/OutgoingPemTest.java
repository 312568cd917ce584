package io.gregor.node.internal.config;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.internal.node.NodeConfig;
import java.nio.file.Path;
import org.apache.kafka.common.network.ChannelBuilders;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OutgoingPemTest {
    @TempDir
    Path home;

    @Test
    void aBuilderReadsPemAsListenersDo() {
        NodeConfig node = NodeFile.combined(home)
                .with("ssl.truststore.type=PEM")
                .with("ssl.truststore.certificates=-----BEGIN CERTIFICATE-----")
                .read();

        assertThatThrownBy(() -> ChannelBuilders.clientChannelBuilder(
                        SecurityProtocol.SSL,
                        JaasContext.Type.SERVER,
                        node.values(),
                        new ListenerName("CONTROLLER"),
                        "",
                        Time.SYSTEM,
                        new LogContext()))
                .hasMessageContainingAll("ssl.truststore.certificates", "has no END line");
    }
}
