package io.gregor.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.testkit.FreePorts;
import io.gregor.testkit.RawClient;
import java.util.Map;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("quick")
class BrokersComeAndGoIT {
    @RegisterExtension
    final GregorCluster kafka =
            GregorCluster.builder().brokers(3).topic("orders", 1).build();

    @ParameterizedTest
    @ValueSource(strings = {"kill", "stop", "pause"})
    void aLeaderGoesAndComesBackOnItsPort(String how) {
        kafka.write("orders", "first");
        Broker leader = kafka.leaderOf("orders", 0);
        int port = Utils.getPort(leader.address());

        Map.<String, Runnable>of("kill", leader::kill, "stop", leader::stop, "pause", leader::pause)
                .get(how)
                .run();
        kafka.write("orders", "second");

        assertThat(RawClient.responds(port)).isFalse();
        assertThatThrownBy(() -> new FreePorts(port, 1).next()).hasMessageContaining("no free port");
        assertThat(kafka.leaderOf("orders", 0)).isNotEqualTo(leader);
        assertThatThrownBy(kafka.topic("orders")::assertInSync).hasMessageContaining("isr=");

        leader.start();

        kafka.topic("orders").assertInSync();
        new Applications(kafka).order("orders", "bootstrap.servers=127.0.0.1:" + port);
        assertThat(kafka.values("orders")).containsExactly("first", "second", "order");
    }
}
