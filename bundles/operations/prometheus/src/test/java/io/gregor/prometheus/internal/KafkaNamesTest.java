package io.gregor.prometheus.internal;

import static io.gregor.prometheus.internal.Registries.named;
import static org.assertj.core.api.Assertions.assertThat;

import com.yammer.metrics.core.Histogram;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class KafkaNamesTest {
    @AutoClose
    private final Registries node = new Registries();

    @Test
    void gaugeIsOneSeriesWithBothSpellingsOfItsLabels() throws IOException {
        node.gauge("kafka.server:type=ReplicaFetcherManager,name=MaxLag,clientId=Replica", () -> 7);

        assertThat(node.samples())
                .containsExactly(
                        "kafka_server_replicafetchermanager_maxlag{clientId=\"Replica\",clientid=\"Replica\"} 7");
    }

    @Test
    void meterHasTheNamesOfStrimziAndOfConfluent() throws IOException {
        String bean = "kafka.server:type=BrokerTopicMetrics,name=BytesInPerSec,topic=a.b";
        node.yammer.newMeter(named(bean), "bytes", TimeUnit.SECONDS).mark(12);

        assertThat(node.samples())
                .containsExactly(
                        "kafka_server_brokertopicmetrics_bytesin_total{topic=\"a.b\"} 12",
                        "kafka_server_brokertopicmetrics_bytesinpersec{topic=\"a.b\"} 12");
    }

    @Test
    void percentageHasTwoNamesUnlessItBelongsToAPartition() throws IOException {
        node.gauge("kafka.network:type=Processor,name=IdlePercent,networkProcessor=0", () -> 0.5);
        node.gauge("kafka.log:type=Log,name=RetentionSizeInPercent,topic=t,partition=0", () -> 3);

        assertThat(node.samples())
                .containsExactly(
                        "kafka_log_log_retentionsizeinpercent{partition=\"0\",topic=\"t\"} 3",
                        "kafka_network_processor_idle_percent{networkProcessor=\"0\"} 0.5",
                        "kafka_network_processor_idlepercent{networkprocessor=\"0\"} 0.5");
    }

    @Test
    void hostAndPortOfABrokerAreOneLabel() throws IOException {
        node.gauge("kafka.server:type=FetcherStats,name=Lag,brokerHost=h,brokerPort=9092", () -> 1);

        assertThat(node.samples()).containsExactly("kafka_server_fetcherstats_lag{broker=\"h:9092\"} 1");
    }

    @Test
    void histogramIsASummary() throws IOException {
        Histogram times = node.yammer.newHistogram(named("kafka.controller:type=Events,name=TimeMs"), true);
        times.update(2);
        times.update(4);

        assertThat(node.samples())
                .hasSize(8)
                .contains(
                        "kafka_controller_events_timems{quantile=\"0.50\"} 3",
                        "kafka_controller_events_timems{quantile=\"0.999\"} 4",
                        "kafka_controller_events_timems_count 2",
                        "kafka_controller_events_timems_sum 6");
    }

    @Test
    void textIsALabel() throws IOException {
        node.attribute("raft-metrics", "current-state", Map.of(), "leader");

        assertThat(node.samples())
                .containsExactly(
                        "kafka_server_raft_metrics_current_state{current_state=\"leader\"} 1",
                        "kafka_server_raftmetrics_current_state{current_state=\"leader\"} 1");
    }

    @Test
    void connectionsBySoftwareAndByCipherShareNoName() throws IOException {
        node.attribute("socket-server-metrics", "connections", Map.of("clientSoftwareName", "c"), 2);
        node.attribute("socket-server-metrics", "connections", Map.of("cipher", "x"), 2);

        assertThat(node.samples())
                .containsExactly(
                        "kafka_server_socket_server_metrics_connections_software{clientSoftwareName=\"c\"} 2",
                        "kafka_server_socket_server_metrics_connections_tls_info{cipher=\"x\"} 2",
                        "kafka_server_socketservermetrics_connections{client_software_name=\"c\"} 2");
    }

    @Test
    void clientIdCannotForgeASample() throws IOException {
        node.attribute("Produce", "byte-rate", Map.of("user", "", "client-id", "ü\\\"} 1\nforged 2"), 5.0);

        assertThat(node.samples())
                .containsExactly("kafka_server_produce_byte_rate{client_id=\"ü\\\\\\\"} 1\\nforged 2\"} 5");
    }

    @Test
    void namesOfAPluginAreMadeLegalAndStayDistinct() throws IOException {
        node.attribute("my plugin", "a.b", Map.of("__name__", "x", "1st", "y"), 1);
        node.attribute("my plugin", "a-b", Map.of("__name__", "x", "1st", "y"), 1);

        assertThat(node.samples()).containsExactly("kafka_server_my_plugin_a_b{_1st=\"y\",_name_=\"x\"} 1");
    }
}
