package io.gregor.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.testkit.FreePorts;
import org.junit.jupiter.api.Test;

class FixedPortsIT {
    @Test
    void aFixedPortServesOneClusterAndIsFreeAfterIt() {
        int port = new FreePorts(23_100, 800).next();
        GregorClusterBuilder builder =
                GregorCluster.builder().firstBrokerId(0).ports(port).topic("orders", 1);

        try (GregorCluster kafka = builder.build()) {
            assertThat(kafka.bootstrapServers()).isEqualTo("127.0.0.1:" + port);
            assertThat(kafka.leaderOf("orders", 0)).isEqualTo(kafka.broker(0));
            assertThatThrownBy(() -> kafka.broker(1)).hasMessage("broker=1 must be from 0 to 0");
            assertThatThrownBy(builder.build()::start).hasMessageStartingWith("port=" + port + " is not free");
        }

        assertThat(FreePorts.isFree(port)).isTrue();
    }
}
