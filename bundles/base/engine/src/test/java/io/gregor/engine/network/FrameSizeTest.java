package io.gregor.engine.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Map;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.ChannelBuilder;
import org.apache.kafka.common.network.Selector;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Timer;
import org.apache.kafka.common.utils.internals.LogContext;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** While a listener changes to TLS or back, any of the node's Kafka clients can meet a TLS alert. */
class FrameSizeTest {
    private static final int LIMIT_MS = 20_000;

    @ParameterizedTest
    @CsvSource({"SASL_PLAINTEXT, 3", "PLAINTEXT, 3", "PLAINTEXT, 1"})
    void theConnectionClosesInsteadOfTakingAnAlertForASize(SecurityProtocol protocol, byte minorVersion)
            throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Metrics metrics = new Metrics();
                Selector client = new Selector(
                        Selector.NO_IDLE_TIMEOUT_MS,
                        metrics,
                        Time.SYSTEM,
                        "test",
                        channels(protocol),
                        new LogContext())) {
            client.connect("2", (InetSocketAddress) server.getLocalSocketAddress(), -1, -1);
            try (Socket accepted = server.accept()) {
                accepted.getOutputStream().write(new byte[] {0x15, 3, minorVersion, 0, 2, 2, 80});

                for (Timer timer = Time.SYSTEM.timer(LIMIT_MS);
                        client.disconnected().isEmpty() && timer.notExpired();
                        timer.update()) {
                    client.poll(timer.remainingMs());
                }

                assertThat(client.disconnected()).containsKey("2");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 0, 0x15_03_02_ff, 0x15_03_03_01, 0x15_03_04_00, Integer.MAX_VALUE})
    void everyOtherSizeIsLeftToKafka(int sizeBytes) {
        assertThat(FrameSize.read(ByteBuffer.allocate(4).putInt(0, sizeBytes))).isEqualTo(sizeBytes);
    }

    private static ChannelBuilder channels(SecurityProtocol protocol) {
        AdminClientConfig config = new AdminClientConfig(Map.of(
                "bootstrap.servers",
                "127.0.0.1:1",
                "security.protocol",
                protocol.name,
                "sasl.mechanism",
                "PLAIN",
                "sasl.jaas.config",
                PlainLoginModule.class.getName() + " required username=a password=b;"));
        return ClientUtils.createChannelBuilder(config, Time.SYSTEM, new LogContext());
    }
}
