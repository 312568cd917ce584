package io.gregor.itest.plugins;

import static io.gregor.itest.plugins.PublishedPlugins.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.gregor.itest.GregorProcess;
import io.gregor.itest.LongRun;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Strimzi's metrics reporter, as published, comes to a running node, is replaced, survives a restart, and goes. */
@LongRun(property = PublishedPlugins.DIRECTORY, inGroup = "")
class StrimziReporterIT {
    private static final String PLUGIN = "strimzi-metrics";
    private static final String STRIMZI = "io.strimzi.kafka.metrics.prometheus.";

    /** Also a static setting, so that the reporter's default, port 8080 of all addresses, never applies. */
    private static final String LISTENER = "prometheus.metrics.reporter.listener=http://127.0.0.1:";

    @TempDir
    Path home;

    private final int port = GregorProcess.freePort();

    @Test
    void itServesKafkasAndYammersMetrics() throws Exception {
        try (GregorProcess node =
                GregorProcess.start(home, LISTENER + GregorProcess.freePort(), GregorProcess.SHORT_HEARTBEAT)) {
            PublishedPlugins.deployLive(node, PLUGIN, 1);
            shell(
                    node,
                    "config:set " + LISTENER + port + " kafka.metrics.reporters=" + STRIMZI
                            + "ServerYammerMetricsReporter"
                            + " metric.reporters=org.apache.kafka.common.metrics.JmxReporter," + STRIMZI
                            + "ServerKafkaMetricsReporter");
            awaitMetrics(node, "first", 1);

            PublishedPlugins.deployLive(node, PLUGIN, 2);
            awaitMetrics(node, "second", 2);

            node.stop();
            node.restart();
            awaitMetrics(node, "third", 1);
            assertThat(node.logText()).doesNotContain("ERROR [gregor-");

            shell(node, "plugin:remove " + PLUGIN);
            awaitMetrics(node, "fourth", 2);
            shell(node, "plugin:remove " + PLUGIN);
            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThatThrownBy(this::scrape).isInstanceOf(ConnectException.class));
        }
    }

    private static void shell(GregorProcess node, String command) {
        GregorProcess.Finished done = node.shell(command);
        assertThat(done.status()).as(done.output()).isZero();
    }

    /** Creates a topic, and expects it and the count of such requests since the node's start. */
    private void awaitMetrics(GregorProcess node, String topic, int requests) throws Exception {
        assertThat(ExtensionJars.created(node, topic)).isEqualTo("none");
        await().atMost(LIMIT)
                .pollInterval(Duration.ofSeconds(1))
                .ignoreException(ConnectException.class)
                .untilAsserted(() -> assertThat(scrape().lines())
                        .contains(
                                "kafka_network_requestmetrics_totaltimems_count{request=\"CreateTopics\"} " + requests,
                                "kafka_log_log_logendoffset{partition=\"0\",topic=\"" + topic + "\"} 0.0",
                                "kafka_controller_kafkacontroller_activecontrollercount 1.0")
                        .anyMatch(line -> line.matches(
                                "kafka_network_requestmetrics_requestbytes\\{.*CreateTopics.*0.99\"} [1-9].*"))
                        .anyMatch(line ->
                                line.matches("kafka_network_requestmetrics_requestspersec_total.*CreateTopics.*"))
                        .anyMatch(line -> line.startsWith("kafka_network_requestchannel_requestqueuesize"))
                        .anyMatch(line -> line.startsWith("kafka_server_socket_server_metrics_connection_count")));
    }

    private String scrape() throws IOException {
        try (InputStream page =
                URI.create("http://127.0.0.1:" + port + "/metrics").toURL().openStream()) {
            return new String(page.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
