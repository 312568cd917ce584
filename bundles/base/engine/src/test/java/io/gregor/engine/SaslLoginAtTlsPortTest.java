package io.gregor.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Map;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.ChannelBuilder;
import org.apache.kafka.common.network.Selector;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Timer;
import org.apache.kafka.common.utils.internals.LogContext;
import org.junit.jupiter.api.Test;

/** While a listener changes between SASL_SSL and SASL_PLAINTEXT, another node's login can meet a TLS alert. */
class SaslLoginAtTlsPortTest {
    private static final byte[] ALERT = {0x15, 3, 3, 0, 2, 2, 80};
    private static final int LIMIT_MS = 20_000;

    @Test
    void theConnectionClosesInsteadOfTakingTheAlertForASize() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Metrics metrics = new Metrics();
                Selector client = new Selector(
                        Selector.NO_IDLE_TIMEOUT_MS, metrics, Time.SYSTEM, "test", withLogin(), new LogContext())) {
            client.connect("2", (InetSocketAddress) server.getLocalSocketAddress(), -1, -1);
            try (Socket accepted = server.accept()) {
                accepted.getOutputStream().write(ALERT);

                for (Timer timer = Time.SYSTEM.timer(LIMIT_MS);
                        client.disconnected().isEmpty() && timer.notExpired();
                        timer.update()) {
                    client.poll(timer.remainingMs());
                }

                assertThat(client.disconnected()).containsKey("2");
            }
        }
    }

    private static ChannelBuilder withLogin() {
        AdminClientConfig config = new AdminClientConfig(Map.of(
                "bootstrap.servers", "127.0.0.1:1",
                "security.protocol", "SASL_PLAINTEXT",
                "sasl.mechanism", "PLAIN",
                "sasl.jaas.config", PlainLoginModule.class.getName() + " required username=a password=b;"));
        return ClientUtils.createChannelBuilder(config, Time.SYSTEM, new LogContext());
    }
}
