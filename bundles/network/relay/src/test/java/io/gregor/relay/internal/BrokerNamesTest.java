package io.gregor.relay.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.image.ClusterImage;
import org.apache.kafka.metadata.BrokerRegistration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BrokerNamesTest {
    private static final String LISTENER = "EXTERNAL";

    /** The listener of broker 12 waits. */
    private final BrokerNames names = new BrokerNames(
            new ClusterImage(
                    Map.of(1, broker(1, "b1.eu1.example.com"), 2, broker(2, "b2.eu1.example.com"), 12, broker(12, "")),
                    Map.of()),
            LISTENER);

    @ParameterizedTest
    @CsvSource({
        "b2.eu1.example.com, 2",
        "B2.EU1.example.com., 2",
        "b12.eu1.example.com, 12",
        "b1.eu1.example.com, -1",
        "b7.eu1.example.com, -1",
        "b12.eu2.example.com, -1",
        "b12.eu1.example.org, -1",
        "bootstrap.eu1.example.com, -1",
        "'', -1"
    })
    void aNameBelongsToARegisteredBrokerAlsoWhileItsListenerWaits(String name, int target) {
        assertThat(names.target(name, 1)).isEqualTo(target);
    }

    private static BrokerRegistration broker(int id, String host) {
        return new BrokerRegistration.Builder()
                .setId(id)
                .setListeners(
                        host.isEmpty() ? List.of() : List.of(new Endpoint(LISTENER, SecurityProtocol.SSL, host, 9094)))
                .build();
    }
}
