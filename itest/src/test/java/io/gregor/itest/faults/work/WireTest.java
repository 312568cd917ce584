package io.gregor.itest.faults.work;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.testkit.history.Findings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class WireTest {
    private final List<String> evidence = Collections.synchronizedList(new ArrayList<>());
    private final Findings findings = new Findings((check, detail) -> evidence.add(detail));

    @Test
    void findsAResponseOutOfTurn() throws IOException {
        failsAfter(ByteBuffer.allocate(8).putInt(4).putInt(2).array());
        assertThat(evidence)
                .singleElement()
                .asString()
                .endsWith("waits for apiKey=METADATA correlationId=1, but got correlationId=2");
    }

    @Test
    void allowsAConnectionToCloseWithinAResponse() throws IOException {
        failsAfter(ByteBuffer.allocate(8).putInt(100).putInt(1).array());
        assertThat(evidence).isEmpty();
    }

    private void failsAfter(byte[] received) throws IOException {
        InetAddress here = InetAddress.getLoopbackAddress();
        try (var server = new ServerSocket(0, 1, here);
                var wire = new Wire(here.getHostAddress(), server.getLocalPort(), findings);
                var broker = server.accept()) {
            var first = wire.send(Requests.metadata(List.of()));
            wire.send(Requests.metadata(List.of()));
            broker.getOutputStream().write(received);
            broker.shutdownOutput();
            assertThatThrownBy(() -> Work.await(first, 60_000)).hasCauseInstanceOf(IOException.class);
        }
    }
}
