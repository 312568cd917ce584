package io.gregor.broker.internal;

import static io.gregor.broker.internal.Brokers.at;
import static io.gregor.broker.internal.Brokers.cluster;
import static io.gregor.broker.internal.Brokers.listening;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.testing.FakeNodeConfig;
import io.gregor.testing.ManualTime;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.image.ClusterImage;
import org.junit.jupiter.api.Test;

class SharedAddressesTest {
    private static final long TWO_SESSIONS_MS = 18_000;

    private final ManualTime time = new ManualTime();
    private final List<String> lines = new ArrayList<>();
    private final SharedAddresses addresses =
            new SharedAddresses(FakeNodeConfig.of(), () -> Brokers.EPOCH, lines::add, time);

    @Test
    void localhostOnAllBrokersIsNamedOnce() {
        addresses.check(cluster(at(1, "localhost", 9092), at(2, "localhost", 9092)));
        addresses.check(cluster(at(1, "localhost", 9092), at(2, "localhost", 9092), at(3, "localhost", 9092)));

        assertThat(lines)
                .singleElement()
                .asString()
                .contains("advertised.listeners=PLAINTEXT://localhost:9092", "brokers=1,2", "let each broker");
    }

    @Test
    void aLoadBalancerOnTheClientsListenerIsNamed() {
        addresses.check(cluster(
                listening(at(1, "a", 9092), "OUTSIDE", "kafka.example", 443),
                listening(at(2, "b", 9092), "OUTSIDE", "Kafka.example", 443)));

        assertThat(lines).singleElement().asString().contains("=OUTSIDE://kafka.example:443 is");
    }

    @Test
    void anIpAddressMustStaySharedForTwoSessions() {
        ClusterImage shared = cluster(at(1, "10.0.0.5", 9092), at(2, "10.0.0.5", 9092));
        addresses.check(shared);
        time.advanceMs(TWO_SESSIONS_MS - 1);
        addresses.check(shared);
        assertThat(lines).isEmpty();

        time.advanceMs(1);
        addresses.check(shared);
        assertThat(lines).hasSize(1);
    }

    @Test
    void theIpAddressOfAKilledBrokerMayBeReused() {
        addresses.check(cluster(at(1, "10.0.0.5", 9092), at(2, "10.0.0.5", 9092)));
        time.advanceMs(TWO_SESSIONS_MS);
        addresses.check(cluster(at(1, "10.0.0.5", 9092), at(2, "10.0.0.5", 9092).setFenced(true)));

        assertThat(lines).isEmpty();
    }

    @Test
    void otherPortsAndTheRegistrationOfThePreviousProcessAreNoMistake() {
        addresses.check(cluster(at(1, "localhost", 9092), at(2, "localhost", 9094)));
        addresses.check(cluster(at(1, "localhost", 9092).setBrokerEpoch(1), at(2, "localhost", 9092)));

        assertThat(lines).isEmpty();
    }
}
