package io.gregor.itest.plugins;

import static io.gregor.itest.cluster.Waits.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.SharedCluster;
import io.gregor.itest.cluster.Cluster;
import io.gregor.itest.plugins.filters.WordFilter;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A record filter sees what consumers read from any replica and tier, and nothing that replicas copy. */
public class RecordFilterCases {
    private final Cluster cluster = SharedCluster.borrow();

    @BeforeEach
    void deployPlugin() throws IOException {
        for (int broker : Cluster.BROKERS) {
            WordPlugin.deploy(cluster.spec(broker).home());
        }
    }

    @AfterEach
    void removePlugin() throws IOException {
        for (int broker : Cluster.BROKERS) {
            WordPlugin.remove(cluster.spec(broker).home());
        }
    }

    @Test
    void followersAndRemoteSegmentsShowTheSameView() {
        TopicPartition partition = cluster.topics()
                .create(
                        "words",
                        List.of(1, 2, 3),
                        WordFilter.SUFFIX + "=!",
                        "remote.storage.enable=true",
                        "segment.bytes=1048576");
        String large = "x".repeat(600_000);
        cluster.clients().write(partition, List.of("secret", "a", large, large, "secret"));

        cluster.logs().assertSame(partition);
        assertView(partition, "client.rack=rack-3");
        assertThat(cluster.shell(3, "filter:list -o json").output()).containsPattern("\"calls\": ?[1-9]");

        cluster.topics().set(partition.topic(), "local.retention.bytes=1");
        soon().until(() -> cluster.topics().offset(partition, OffsetSpec.earliestLocal()) > 0);
        assertView(partition);
    }

    @Test
    void damagedLogIsHealedWithTheStoredBytes() throws IOException {
        TopicPartition partition = cluster.topics().create("healed-words", List.of(1, 2), WordFilter.SUFFIX + "=!");
        for (String word : List.of("a", "x", "secret", "x")) {
            cluster.clients().write(partition, List.of(word));
        }
        Path segment = cluster.logs().directory(1, partition).orElseThrow().resolve("00000000000000000000.log");
        byte[] stored = Files.readAllBytes(segment);

        try (RandomAccessFile file = new RandomAccessFile(segment.toFile(), "rw")) {
            file.seek(new String(stored, StandardCharsets.ISO_8859_1).indexOf("secret"));
            file.write('S');
        }

        soon().ignoreExceptions().untilAsserted(() -> assertView(partition));
        assertThat(segment).hasBinaryContent(stored);
    }

    private void assertView(TopicPartition partition, String... settings) {
        assertThat(cluster.clients().read(partition, settings))
                .extracting(value -> value.substring(value.length() - 2))
                .containsExactly("a!", "x!", "x!");
    }
}
