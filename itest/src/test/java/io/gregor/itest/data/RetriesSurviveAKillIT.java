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
import java.util.function.IntFunction;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;

class RetriesSurviveAKillIT {
    private static final TopicPartition PARTITION = new TopicPartition("retried", 0);
    private static final String TRANSACTIONAL_ID = "retrying";
    private static final List<String> VALUES = List.of("a", "b", "c", "d", "e");
    private static final List<String> OFFSETS = List.of("offset 0", "offset 1", "offset 2", "offset 3", "offset 4");

    @Test
    void fiveBatchesInFlightGetTheirOffsetsAgain() throws Exception {
        IntFunction<ProduceRequest> batches =
                sequence -> Batches.produce(PARTITION, Compression.NONE, sequence, VALUES.get(sequence));
        try (GregorProcess node = SharedNode.borrow()) {
            DataClients clients = new DataClients(node);
            clients.create(PARTITION.topic(), 1, Map.of());
            assertThat(sendAll(node, batches)).isEqualTo(OFFSETS);

            killAndRetry(node, batches);

            assertStoredOnce(clients);
        }
    }

    @Test
    void soDoThoseOfAnOpenTransaction() throws Exception {
        try (GregorProcess node = SharedNode.borrow()) {
            DataClients clients = new DataClients(node);
            clients.create(PARTITION.topic(), 1, Map.of());
            try (var producer =
                    clients.producer(Map.of("transactional.id", TRANSACTIONAL_ID, "transaction.timeout.ms", 600_000))) {
                producer.initTransactions();
                producer.beginTransaction();
                for (String value : VALUES) {
                    producer.send(new ProducerRecord<>(PARTITION.topic(), value))
                            .get();
                }
                ProducerState state = onlyProducer(clients);

                killAndRetry(node, sequence -> transactional(state, sequence));
                producer.commitTransaction();
            }

            await().atMost(DataClients.LIMIT).untilAsserted(() -> assertStoredOnce(clients));
        }
    }

    private static void killAndRetry(GregorProcess node, IntFunction<ProduceRequest> batches) throws Exception {
        node.kill();
        node.restart();
        await().atMost(DataClients.LIMIT)
                .until(() -> sendAll(node, batches).get(4).startsWith("offset"));

        assertThat(sendAll(node, batches)).isEqualTo(OFFSETS);
    }

    private static void assertStoredOnce(DataClients clients) {
        assertThat(clients.readAll(PARTITION.topic(), Map.of("isolation.level", "read_committed")))
                .extracting(ConsumerRecord::value)
                .isEqualTo(VALUES);
    }

    private static ProducerState onlyProducer(DataClients clients) {
        try (Admin admin = clients.admin()) {
            return DataClients.activeProducers(admin, PARTITION).get(0);
        }
    }

    private static ProduceRequest transactional(ProducerState producer, int sequence) {
        SimpleRecord record = new SimpleRecord(System.currentTimeMillis(), Utils.utf8(VALUES.get(sequence)));
        ProduceRequest request = Batches.produce(
                PARTITION,
                MemoryRecords.withTransactionalRecords(
                        Compression.NONE, producer.producerId(), (short) producer.producerEpoch(), sequence, record));
        request.data().setTransactionalId(TRANSACTIONAL_ID);
        return request;
    }

    private static List<String> sendAll(GregorProcess node, IntFunction<ProduceRequest> batches) throws IOException {
        List<String> results = new ArrayList<>();
        try (RawClient client = RawClient.connect(node.port())) {
            for (int sequence = 0; sequence < VALUES.size(); sequence++) {
                results.add(Batches.result(client.call(batches.apply(sequence), sequence)));
            }
        }
        return results;
    }
}
