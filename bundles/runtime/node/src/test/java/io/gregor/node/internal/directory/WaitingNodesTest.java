package io.gregor.node.internal.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.node.internal.config.NodeFile;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.utils.Time;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WaitingNodesTest {
    @AutoClose
    private final ServerSocket server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());

    WaitingNodesTest() throws IOException {}

    @Test
    void findsANodeBehindAProbe() throws IOException {
        call(new byte[0]);
        call(apiVersions("raft-client-2"));

        assertThat(find()).contains(server.getInetAddress().getHostAddress());
    }

    @Test
    void aProbeAndAToolAreNoNodes() throws IOException {
        call(new byte[0]);
        call(apiVersions("adminclient-1"));

        assertThat(WaitingNodes.find(server, Time.SYSTEM.timer(300))).isEmpty();
    }

    @Test
    void aCallerWithTlsMayBeANode() throws IOException {
        call(ByteBuffer.allocate(100).put((byte) 0x16).array());

        assertThat(find()).isPresent();
    }

    @Test
    void aNodeThatIsCalledDoesNotFormatItself(@TempDir Path home) {
        NodeFile file = NodeFile.combined(home)
                .with("controller.quorum.voters=", "controller.quorum.bootstrap.servers=localhost:9093");

        assertThatThrownBy(() -> LogDirectories.open(file.read(), file.settings(), config -> Optional.of("10.0.0.2")))
                .hasMessageContainingAll("host=10.0.0.2", "observer")
                .hasMessageEndingWith("--no-initial-controllers");
        assertThat(home.resolve("data")).doesNotExist();
    }

    private Optional<String> find() throws IOException {
        return WaitingNodes.find(server, Time.SYSTEM.timer(60_000));
    }

    private void call(byte[] bytes) throws IOException {
        try (Socket socket = new Socket(server.getInetAddress(), server.getLocalPort())) {
            socket.getOutputStream().write(bytes);
        }
    }

    private static byte[] apiVersions(String clientId) {
        ApiVersionsRequest request = new ApiVersionsRequest.Builder().build();
        ByteBuffer frame =
                request.serializeWithHeader(new RequestHeader(ApiKeys.API_VERSIONS, request.version(), clientId, 0));
        return ByteBuffer.allocate(4 + frame.remaining())
                .putInt(frame.remaining())
                .put(frame)
                .array();
    }
}
