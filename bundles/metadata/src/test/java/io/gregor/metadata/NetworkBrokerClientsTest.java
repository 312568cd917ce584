package io.gregor.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.testing.FakeNodeConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.NetworkClient;
import org.apache.kafka.common.Reconfigurable;
import org.apache.kafka.common.memory.MemoryPool;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.server.config.AbstractKafkaConfig;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NetworkBrokerClientsTest {
    private final List<Reconfigurable> registered = new ArrayList<>();
    private final Metrics metrics = new Metrics();

    @AfterEach
    void close() {
        metrics.close();
    }

    @ParameterizedTest
    @CsvSource({"SSL, 1", "PLAINTEXT, 0"})
    void onlyOpenClientsAreReconfigured(String protocol, int builders) {
        NetworkBrokerClients clients = clients(protocol);
        NetworkClient staying = clients.open("staying");
        List<Reconfigurable> before = List.copyOf(registered);

        clients.open("leaving").close();
        assertThat(registered).hasSize(builders).isEqualTo(before);

        staying.initiateClose();
        staying.close();
        assertThat(registered).isEmpty();
    }

    @Test
    void fetcherHasKafkasNamesAndLeavesNothingBehind() {
        int metricsBefore = metrics.metrics().size();

        try (NetworkClient fetcher = clients("SSL").openFetcher(2, 3, MemoryPool.NONE)) {
            assertThat(fetcher.discoverBrokerVersions()).isFalse();
            assertThat(fetcher.newClientRequest("2", new ApiVersionsRequest.Builder(), 0, true)
                            .makeHeader((short) 0)
                            .clientId())
                    .isEqualTo("broker-1-fetcher-3");
            assertThat(metrics.metrics())
                    .containsKey(metrics.metricName(
                            "connection-count",
                            "replica-fetcher-metrics",
                            Map.of("broker-id", "2", "fetcher-id", "3")));
        }

        assertThat(registered).isEmpty();
        assertThat(metrics.metrics()).hasSize(metricsBefore);
    }

    @Test
    void closingAQuietClientKeepsTheMetricsOfOthers() {
        NetworkBrokerClients clients = clients("PLAINTEXT");
        NetworkClient staying = clients.open("staying");
        int metricsBefore = metrics.metrics().size();

        clients.openQuiet("leaving").close();

        assertThat(metrics.metrics()).hasSize(metricsBefore);
        staying.close();
    }

    private NetworkBrokerClients clients(String protocol) {
        Map<String, Object> settings = FakeNodeConfig.of(Map.of("security.inter.broker.protocol", protocol))
                .values()
                .originals();
        AbstractKafkaConfig config =
                new AbstractKafkaConfig(AbstractKafkaConfig.CONFIG_DEF, settings, Map.of(), false) {
                    @Override
                    public void addReconfigurable(Reconfigurable builder) {
                        registered.add(builder);
                    }

                    @Override
                    public void removeReconfigurable(Reconfigurable builder) {
                        registered.remove(builder);
                    }
                };
        return new NetworkBrokerClients(new FakeNodeConfig(config), metrics);
    }
}
