package io.gregor.itest.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gregor.itest.GregorProcess;
import io.gregor.itest.update.NextRelease;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A single node starts without some of its logs, so no other replica can help. */
class LostLogsIT {
    @TempDir
    Path home;

    @Test
    void partitionsStayOfflineUntilTheirDiskComesBackOrTheLossIsAccepted() throws Exception {
        Path first = home.resolve("logs0");
        Path second = home.resolve("logs1");
        int port = GregorProcess.freePort();
        int controllerPort = GregorProcess.freePort();
        try (GregorProcess both = node(port, controllerPort, first + "," + second);
                GregorProcess one = node(port, controllerPort, first.toString())) {
            both.restart();
            DataClients clients = new DataClients(both);
            for (String topic : List.of("a", "b")) {
                clients.create(topic, 1, Map.of());
                write(clients, topic, "only copy");
            }
            String deleted = Files.exists(first.resolve("a-0")) ? "a" : "b";
            String leftOut = deleted.equals("a") ? "b" : "a";
            both.stop();
            Utils.delete(first.resolve(deleted + "-0").toFile());

            one.restart();
            NextRelease.handOverLogs(one);

            await().until(() -> !hasLeader(clients, deleted) && !hasLeader(clients, leftOut));
            assertThat(one.logText()).contains("replicas have lost records", "replica:accept");
            assertThat(one.shell("replica:accept --all").output()).contains("nothing was changed", "a-0: ", "b-0: ");
            assertThat(one.shell("replica:accept " + deleted + "-0 --with-loss").status())
                    .isZero();
            write(clients, deleted, "new");
            assertThat(hasLeader(clients, leftOut)).isFalse();
            one.stop();

            both.restart();

            assertThat(values(clients, leftOut)).containsExactly("only copy");
            assertThat(values(clients, deleted)).containsExactly("new");
        }
    }

    private GregorProcess node(int port, int controllerPort, String logDirs) {
        return GregorProcess.prepare("server.properties", home, port, controllerPort, "log.dirs=" + logDirs);
    }

    private static void write(DataClients clients, String topic, String value) throws Exception {
        try (KafkaProducer<String, String> producer = clients.producer(Map.of())) {
            producer.send(new ProducerRecord<>(topic, value)).get();
        }
    }

    private static List<String> values(DataClients clients, String topic) {
        return clients.readAll(topic, Map.of()).stream()
                .map(ConsumerRecord::value)
                .toList();
    }

    private static boolean hasLeader(DataClients clients, String topic) throws Exception {
        try (Admin admin = clients.admin()) {
            var leader = admin.describeTopics(List.of(topic))
                    .allTopicNames()
                    .get()
                    .get(topic)
                    .partitions()
                    .get(0)
                    .leader();
            return leader != null && leader.id() >= 0;
        }
    }
}
