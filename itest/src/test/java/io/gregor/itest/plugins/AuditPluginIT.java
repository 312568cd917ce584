package io.gregor.itest.plugins;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gregor.itest.GregorProcess;
import io.gregor.itest.Quick;
import io.gregor.itest.SharedNode;
import io.gregor.itest.data.DataClients;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

/** The audit plugin eventually logs all requests and bytes of each client, and alters none of them. */
@Quick
class AuditPluginIT {
    private static final Pattern LINE = Pattern.compile("audit: principal=User:ANONYMOUS client=(\\S+) ms=\\d+ "
            + "requests=(\\d+) bytesIn=(\\d+) bytesOut=(\\d+) errors=(\\d+) throttleMs=(\\d+)");
    private static final int RECORDS = 20;
    private static final int VALUE_BYTES = 10_000;

    @Test
    void logsTheTrafficOfEachClient() throws Exception {
        try (GregorProcess node = SharedNode.borrow()) {
            assertThat(node.shell("config:set example.audit.interval.ms=200").status())
                    .isZero();
            DataClients clients = new DataClients(node);
            clients.create("audited", 1, Map.of());
            ExamplePlugin audit = ExamplePlugin.drop(node, "audit");

            produce(clients);
            assertThat(clients.readAll("audited", Map.of(ConsumerConfig.CLIENT_ID_CONFIG, "reader")))
                    .hasSize(RECORDS);
            await().atMost(DataClients.LIMIT).untilAsserted(() -> {
                produceOne(clients);
                assertThat(traffic(node, "writer").requests()).isEqualTo(RECORDS);
            });
            audit.undeploy();

            Traffic writer = traffic(node, "writer");
            long allBytes = (long) RECORDS * VALUE_BYTES;
            assertThat(writer.requests()).isEqualTo(RECORDS);
            assertThat(writer.bytesIn()).isBetween(allBytes, allBytes + 200L * RECORDS);
            assertThat(writer.bytesOut()).isBetween(1L, 200L * RECORDS);
            assertThat(writer.errors()).isZero();
            Traffic reader = traffic(node, "reader");
            assertThat(reader.requests()).isPositive();
            assertThat(reader.bytesOut()).isGreaterThan(allBytes);
            assertThat(traffic(node, "clock").requests()).isPositive();
            assertThat(node.loggedErrors()).isEmpty();
        }
    }

    private static void produce(DataClients clients) throws Exception {
        try (KafkaProducer<String, String> producer =
                clients.producer(Map.of(ProducerConfig.CLIENT_ID_CONFIG, "writer"))) {
            for (int i = 0; i < RECORDS; i++) {
                producer.send(new ProducerRecord<>("audited", "x".repeat(VALUE_BYTES)))
                        .get(DataClients.LIMIT.toSeconds(), TimeUnit.SECONDS);
            }
        }
    }

    /** The first request after an interval makes the plugin log that interval. */
    private static void produceOne(DataClients clients) throws Exception {
        try (KafkaProducer<String, String> producer =
                clients.producer(Map.of(ProducerConfig.CLIENT_ID_CONFIG, "clock"))) {
            producer.send(new ProducerRecord<>("audited", "tick")).get(DataClients.LIMIT.toSeconds(), TimeUnit.SECONDS);
        }
    }

    private record Traffic(long requests, long bytesIn, long bytesOut, long errors, long throttleMs) {}

    /** Sums all lines of one client. */
    private static Traffic traffic(GregorProcess node, String client) {
        List<String> lines = node.logText().lines().toList();
        long[] sums = new long[5];
        for (String line : lines) {
            Matcher audit = LINE.matcher(line);
            if (audit.find() && audit.group(1).equals(client)) {
                for (int i = 0; i < sums.length; i++) {
                    sums[i] += Long.parseLong(audit.group(i + 2));
                }
            }
        }
        return new Traffic(sums[0], sums[1], sums[2], sums[3], sums[4]);
    }
}
