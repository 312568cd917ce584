package io.gregor.itest.limits;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.gregor.itest.GregorProcess;
import io.gregor.itest.data.DataClients;
import io.gregor.testkit.RawClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A log that cannot open a file takes its directory offline, so neither clients nor topics may use the last files. */
class OpenFilesRunOutIT {
    private static final int LIMIT = 400;
    private static final String OLD = "old";

    private static GregorProcess node;
    private static DataClients clients;
    private static Admin admin;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        node = GregorProcess.prepare(
                "server.properties",
                directory.resolve("home"),
                GregorProcess.freePort(),
                GregorProcess.freePort(),
                "num.partitions=" + LIMIT,
                "replica.lag.time.max.ms=1000",
                "log.segment.delete.delay.ms=0",
                "log.initial.task.delay.ms=0",
                "log.index.size.max.bytes=8192");
        node.launchFrom(limitedDistribution(directory));
        clients = new DataClients(node.awaitReady());
        admin = clients.admin();
        clients.create(OLD, 1, Map.of("segment.ms", "1"));
    }

    private static Path limitedDistribution(Path directory) throws IOException {
        Path real = GregorProcess.DISTRIBUTION.toAbsolutePath();
        Files.copy(
                real.resolve("config/server.properties"),
                Files.createDirectory(directory.resolve("config")).resolve("server.properties"));
        Path script = Files.createDirectory(directory.resolve("bin")).resolve("gregor");
        Files.writeString(script, "#!/bin/sh\nulimit -n %s\nexec '%s/bin/gregor' \"$@\"\n".formatted(LIMIT, real));
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
        return directory;
    }

    @AfterAll
    static void stop() {
        admin.close();
        node.close();
    }

    @Test
    void refusesConnectionsWhileSegmentsStillRoll() throws Exception {
        List<RawClient> flood = new ArrayList<>();
        try (KafkaProducer<String, String> producer = clients.producer(Map.of())) {
            rollSegment(producer);

            assertThatThrownBy(() -> {
                        while (flood.size() < LIMIT) {
                            flood.add(RawClient.connect(node.port()));
                            flood.get(flood.size() - 1).call(new ApiVersionsRequest.Builder().build(), 1);
                        }
                    })
                    .isInstanceOf(IOException.class);

            rollSegment(producer);
            assertThat(node.logText()).contains("too many open files: ulimit -n is " + LIMIT);
        } finally {
            for (RawClient client : flood) {
                client.close();
            }
            await().until(() -> !node.isAlive() || node.openFiles() < LIMIT * 3 / 4);
        }
    }

    @Test
    void refusesTopicsAndPartitionsThatDoNotFit() {
        assertThatThrownBy(() -> admin.createTopics(List.of(new NewTopic("large", LIMIT, (short) 1)))
                        .all()
                        .get())
                .hasCauseInstanceOf(PolicyViolationException.class)
                .hasMessageContainingAll("broker=1", "partitions=" + LIMIT, "ulimit -n is " + LIMIT);
        assertThatThrownBy(() -> admin.createPartitions(Map.of(OLD, NewPartitions.increaseTo(LIMIT)))
                        .all()
                        .get())
                .hasCauseInstanceOf(PolicyViolationException.class);
        assertThatThrownBy(() -> admin.createTopics(List.of(new NewTopic(OLD, LIMIT, (short) 1)))
                        .all()
                        .get())
                .hasCauseInstanceOf(TopicExistsException.class);
    }

    @Test
    void letsPartitionsWaitForRoomIfTheControllerHasCreatedThem() throws Exception {
        clients.create("first", 40, Map.of());
        try (KafkaProducer<String, String> producer = clients.producer(Map.of())) {
            producer.partitionsFor("automatic");
            await().until(() -> node.logText().contains("partitions wait for room"));
            rollSegment(producer);
            int logs = logsOf("automatic");

            admin.deleteTopics(Set.of("first")).all().get();

            await().until(() -> logsOf("automatic") > logs);
        } finally {
            admin.deleteTopics(Set.of("automatic")).all().get();
            await().until(() -> !node.isAlive() || node.openFiles() < LIMIT * 3 / 4);
        }
    }

    private static int logsOf(String topic) {
        return (int) IntStream.range(0, LIMIT)
                .filter(index -> Files.exists(node.home().resolve("data/" + topic + "-" + index)))
                .count();
    }

    /** A record that is later than the previous one begins a segment. */
    private static void rollSegment(KafkaProducer<String, String> producer) throws Exception {
        long nowMs = System.currentTimeMillis();
        producer.send(new ProducerRecord<>(OLD, 0, nowMs, null, "first")).get();
        producer.send(new ProducerRecord<>(OLD, 0, nowMs + 2, null, "second")).get();
    }
}
