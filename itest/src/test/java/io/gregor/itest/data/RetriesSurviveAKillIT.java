package io.gregor.itest.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gregor.itest.GregorProcess;
import io.gregor.itest.SharedNode;
import io.gregor.itest.shipped.Batches;
import io.gregor.testkit.RawClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.junit.jupiter.api.Test;

class RetriesSurviveAKillIT {
    private static final TopicPartition PARTITION = new TopicPartition("retried", 0);
    private static final List<String> VALUES = List.of("a", "b", "c", "d", "e");
    private static final List<String> OFFSETS = List.of("offset 0", "offset 1", "offset 2", "offset 3", "offset 4");

    @Test
    void fiveBatchesInFlightGetTheirOffsetsAgain() throws Exception {
        try (GregorProcess node = SharedNode.borrow()) {
            DataClients clients = new DataClients(node);
            clients.create(PARTITION.topic(), 1, Map.of());
            assertThat(sendAll(node)).isEqualTo(OFFSETS);

            node.kill();
            node.restart();
            await().atMost(DataClients.LIMIT).until(() -> sendAll(node).get(4).startsWith("offset"));

            assertThat(sendAll(node)).isEqualTo(OFFSETS);
            assertThat(clients.readAll(PARTITION.topic(), Map.of()))
                    .extracting(ConsumerRecord::value)
                    .isEqualTo(VALUES);
        }
    }

    private static List<String> sendAll(GregorProcess node) throws IOException {
        List<String> results = new ArrayList<>();
        try (RawClient client = RawClient.connect(node.port())) {
            for (int sequence = 0; sequence < VALUES.size(); sequence++) {
                results.add(Batches.result(client.call(
                        Batches.produce(PARTITION, Compression.NONE, sequence, VALUES.get(sequence)), sequence)));
            }
        }
        return results;
    }
}
