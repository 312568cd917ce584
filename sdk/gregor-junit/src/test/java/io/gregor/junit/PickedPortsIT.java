package io.gregor.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.testkit.RawClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A listener with port 0 keeps the port that it has got. */
class PickedPortsIT {
    @RegisterExtension
    final GregorCluster kafka = GregorCluster.builder().build();

    @Test
    void aListenerKeepsItsPortUnlessAnotherProcessHasTakenIt() throws IOException {
        kafka.shell("listener:add OWN 127.0.0.1:0 --protocol PLAINTEXT");
        kafka.shell("listener:add SHARED 127.0.0.1:0 --protocol PLAINTEXT --cluster");
        int own = port("OWN");
        int shared = port("SHARED");

        kafka.shell("listener:remove OWN");
        kafka.shell("change:undo");
        assertThat(port("OWN")).isEqualTo(own);

        kafka.broker(1).stop();
        try (ServerSocket taken = new ServerSocket(own, 1, InetAddress.getLoopbackAddress())) {
            kafka.broker(1).start();
            assertThat(port("OWN")).isNotEqualTo(taken.getLocalPort());
        }
        assertThat(port("SHARED")).isEqualTo(shared);

        int next = port("OWN");
        kafka.broker(1).kill();
        kafka.broker(1).start();
        assertThat(port("OWN")).isEqualTo(next);
        assertThat(RawClient.responds(next)).isTrue();
    }

    private int port(String listener) {
        return Utils.getPort(String.valueOf(kafka.listenerConfig(listener).get("bootstrap.servers")));
    }
}
