package io.gregor.itest.requests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.GregorProcess;
import io.gregor.itest.NodeJmx;
import io.gregor.itest.Quick;
import io.gregor.itest.SharedNode;
import io.gregor.itest.data.DataClients;
import io.gregor.testkit.RawClient;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.ProduceRequest;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which requests the processors serve themselves, as seen by what the handler threads allocate. */
@Quick
class InlineRequestsIT {
    private static final String HANDLERS = "data-plane-kafka-request-handler-";
    private static final String LIMIT_KEY = "gregor.inline.request.max.us";
    private static final short VERSION = 11;
    private static final int REQUESTS = 100;

    private static GregorProcess node;
    private static DataClients clients;

    @BeforeAll
    static void start() {
        node = SharedNode.borrow();
        clients = new DataClients(node);
    }

    /** No request counts as slow, however busy the machine is. */
    @BeforeEach
    void raiseTheLimit() {
        setLimit(Integer.MAX_VALUE);
    }

    @Test
    void onlyPlainAppendsBypassTheHandlerThreads() throws Exception {
        clients.create("plain", 1, Map.of());
        clients.create("synced", 1, Map.of("flush.messages", "1000000"));
        clients.create("recompressed", 1, Map.of("compression.type", "lz4"));

        try (NodeJmx jmx = NodeJmx.attach(node);
                RawClient client = RawClient.connect(node.port())) {
            handlerBytes(jmx, client, "plain", Compression.NONE);
            long inline = handlerBytes(jmx, client, "plain", Compression.NONE);

            assertThat(handlerBytes(jmx, client, "synced", Compression.NONE)).isGreaterThan(2 * inline);
            assertThat(handlerBytes(jmx, client, "recompressed", Compression.NONE))
                    .isGreaterThan(2 * inline);
            long gzip = handlerBytes(jmx, client, "plain", Compression.gzip().build());
            assertThat(gzip).isGreaterThan(2 * inline);
            assertThat(handlerBytes(jmx, client, "plain", Compression.lz4().build()))
                    .isLessThan(gzip / 2);
            assertThat(handlerBytes(jmx, client, "plain", Compression.zstd().build()))
                    .isLessThan(gzip / 2);
            setLimit(0);
            assertThat(handlerBytes(jmx, client, "plain", Compression.NONE)).isGreaterThan(2 * inline);
        }
    }

    @Test
    void largeRequestsOfSeveralConnectionsKeepTheirBytes() throws Exception {
        clients.create("large", 1, Map.of());
        List<String> sent = new ArrayList<>();

        try (RawClient first = RawClient.connect(node.port());
                RawClient second = RawClient.connect(node.port())) {
            for (int round = 0; round < 10; round++) {
                for (int id = 0; id < 4; id++) {
                    String value = (sent.size() + " ").repeat(1 << (round + id + 4));
                    sent.add(value);
                    Compression compression = Compression.of(CompressionType.forId((round + id) % 5))
                            .build();
                    SimpleRecord record = new SimpleRecord(value.getBytes(UTF_8));
                    (id % 2 == 0 ? first : second).send(produce("large", compression, record), id);
                }
                for (int id = 0; id < 4; id++) {
                    assertThat((id % 2 == 0 ? first : second)
                                    .receive(ApiKeys.PRODUCE, VERSION, id)
                                    .errorCounts())
                            .containsOnlyKeys(Errors.NONE);
                }
            }
        }

        assertThat(clients.readAll("large", Map.of()))
                .extracting(ConsumerRecord::value)
                .containsExactlyInAnyOrderElementsOf(sent);
    }

    private static void setLimit(int us) {
        assertThat(node.shell("config:set " + LIMIT_KEY + "=" + us).status()).isZero();
    }

    private static long handlerBytes(NodeJmx jmx, RawClient client, String topic, Compression compression)
            throws Exception {
        SimpleRecord[] records = new SimpleRecord[500];
        Arrays.fill(records, new SimpleRecord(new byte[10]));
        long before = jmx.allocatedBytes(HANDLERS);
        for (int id = 0; id < REQUESTS; id++) {
            assertThat(client.call(produce(topic, compression, records), id).errorCounts())
                    .containsOnlyKeys(Errors.NONE);
        }
        return jmx.allocatedBytes(HANDLERS) - before;
    }

    private static ProduceRequest produce(String topic, Compression compression, SimpleRecord... records) {
        ProduceRequestData produce =
                new ProduceRequestData().setAcks((short) -1).setTimeoutMs(30_000);
        produce.topicData()
                .add(new TopicProduceData()
                        .setName(topic)
                        .setPartitionData(List.of(new PartitionProduceData()
                                .setRecords(MemoryRecords.withRecords(compression, records)))));
        return new ProduceRequest(produce, VERSION);
    }
}
