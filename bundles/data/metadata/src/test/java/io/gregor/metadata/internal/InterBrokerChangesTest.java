package io.gregor.metadata.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.change.ConfigChange;
import io.gregor.internal.node.NodeConfig;
import io.gregor.testing.FakeNodeConfig;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.image.ClusterImage;
import org.apache.kafka.metadata.BrokerRegistration;
import org.junit.jupiter.api.Test;

class InterBrokerChangesTest {
    @Test
    void removingAListenerNamesTheBrokersThatCouldNotBeAsked() {
        NodeConfig before = FakeNodeConfig.of(Map.of("listeners", "PLAINTEXT://127.0.0.1:1,SSL://127.0.0.1:2"));
        NodeConfig after = FakeNodeConfig.of(Map.of("listeners", "PLAINTEXT://127.0.0.1:1"));
        BrokerRegistration fenced = new BrokerRegistration.Builder()
                .setId(2)
                .setIncarnationId(Uuid.ONE_UUID)
                .setFenced(true)
                .build();

        try (OutgoingSecurity security =
                new OutgoingSecurity(OutgoingSettings.toBrokers(before), getClass()::getClassLoader)) {
            String report = new InterBrokerChanges(security, () -> new ClusterImage(Map.of(2, fenced), Map.of()))
                    .prepare(new ConfigChange(before, after, Set.of("listeners"), false))
                    .commit()
                    .join();

            assertThat(report).contains("brokers=[2] could not be read");
        }
    }
}
