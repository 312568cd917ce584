package io.gregor.itest.plugins;

import static io.gregor.itest.cluster.Waits.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.SharedCluster;
import io.gregor.itest.cluster.Cluster;
import io.gregor.itest.plugins.filters.WordFilter;
import java.io.IOException;
import java.util.List;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A record filter sees what consumers read from any replica and tier, and nothing that replicas copy. */
public class RecordFilterCases {
    private final Cluster cluster = SharedCluster.borrow();

    @AfterEach
    void removePlugin() throws IOException {
        for (int broker : Cluster.BROKERS) {
            WordPlugin.remove(cluster.spec(broker).home());
        }
    }

    @Test
    void followersAndRemoteSegmentsShowTheSameView() throws IOException {
        for (int broker : Cluster.BROKERS) {
            WordPlugin.deploy(cluster.spec(broker).home());
        }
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

    private void assertView(TopicPartition partition, String... settings) {
        assertThat(cluster.clients().read(partition, settings))
                .extracting(value -> value.substring(value.length() - 2))
                .containsExactly("a!", "x!", "x!");
    }
}
