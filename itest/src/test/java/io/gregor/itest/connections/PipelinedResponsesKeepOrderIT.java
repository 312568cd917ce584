package io.gregor.itest.connections;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.GregorProcess;
import io.gregor.itest.Quick;
import io.gregor.itest.SharedNode;
import io.gregor.itest.data.DataClients;
import io.gregor.testkit.RawClient;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.MetadataRequest;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Responses on one connection keep the order of the requests; connections do not wait for each other. */
@Quick
class PipelinedResponsesKeepOrderIT {
    private static final String TOPIC = "pipelined";

    private static GregorProcess node;

    @BeforeAll
    static void startNode() throws Exception {
        node = SharedNode.borrow();
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", node.bootstrap()))) {
            admin.createTopics(List.of(new NewTopic(TOPIC, 1, (short) 1))).all().get();
        }
    }

    @Test
    void answersAHundredRequestsOfOnePacketInTheirOrder() throws IOException {
        ByteArrayOutputStream packet = new ByteArrayOutputStream();
        for (int correlationId = 0; correlationId < 100; correlationId++) {
            packet.writeBytes(frame(correlationId % 3 == 0 ? metadata() : apiVersions(), correlationId));
        }
        try (RawClient client = RawClient.connect(node.port())) {
            client.sendBytes(packet.toByteArray());
            assertThat(correlationIds(client, 100))
                    .isEqualTo(IntStream.range(0, 100).boxed().toList());
        }
    }

    @Test
    void secondRequestWaitsForADelayedFetch() throws Exception {
        try (RawClient waiting = RawClient.connect(node.port());
                RawClient other = RawClient.connect(node.port())) {
            waiting.send(fetch(600_000), 1);
            waiting.send(apiVersions(), 2);
            other.call(apiVersions(), 3);

            try (var producer = new DataClients(node).producer(Map.of())) {
                producer.send(new ProducerRecord<>(TOPIC, "ends the wait")).get();
            }

            assertThat(waiting.receive(ApiKeys.FETCH, (short) 12, 1).errorCounts())
                    .containsOnlyKeys(Errors.NONE);
            assertThat(correlationIds(waiting, 1)).containsExactly(2);
        }
    }

    @Test
    void answersEverythingThatCameBeforeTheClientsEndOfStream() throws IOException {
        try (RawClient client = RawClient.connect(node.port())) {
            client.sendBytes(frame(apiVersions(), 7));
            client.sendBytes(frame(metadata(), 8));
            client.sendBytes(frame(apiVersions(), 9));
            client.shutdownOutput();

            assertThat(correlationIds(client, 3)).containsExactly(7, 8, 9);
            assertThat(client.isClosedByPeer()).isTrue();
        }
    }

    private static List<Integer> correlationIds(RawClient client, int count) throws IOException {
        Integer[] ids = new Integer[count];
        for (int index = 0; index < count; index++) {
            ids[index] = client.readFrame().getInt();
        }
        return List.of(ids);
    }

    private static byte[] frame(AbstractRequest request, int correlationId) {
        byte[] body = RawClient.bytes(request, correlationId);
        return ByteBuffer.allocate(4 + body.length)
                .putInt(body.length)
                .put(body)
                .array();
    }

    private static AbstractRequest apiVersions() {
        return new ApiVersionsRequest.Builder().build((short) 3);
    }

    private static AbstractRequest metadata() {
        return new MetadataRequest(
                new MetadataRequestData().setTopics(List.of()).setAllowAutoTopicCreation(false), (short) 9);
    }

    /** A Fetch of an empty partition, which waits for the whole {@code maxWaitMs}. */
    private static AbstractRequest fetch(int maxWaitMs) {
        FetchRequestData.FetchPartition partition = new FetchRequestData.FetchPartition()
                .setPartition(0)
                .setFetchOffset(0)
                .setPartitionMaxBytes(1_000);
        FetchRequestData data = new FetchRequestData()
                .setMaxWaitMs(maxWaitMs)
                .setMinBytes(1)
                .setSessionId(0)
                .setSessionEpoch(-1)
                .setTopics(List.of(
                        new FetchRequestData.FetchTopic().setTopic(TOPIC).setPartitions(List.of(partition))));
        return new FetchRequest(data, (short) 12);
    }
}
