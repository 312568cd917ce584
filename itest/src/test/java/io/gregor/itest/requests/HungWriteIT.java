package io.gregor.itest.requests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gregor.itest.GregorProcess;
import io.gregor.itest.NodeJmx;
import io.gregor.itest.Quick;
import io.gregor.itest.SharedNode;
import io.gregor.itest.data.DataClients;
import io.gregor.testkit.RawClient;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.ProduceRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * An inline append hangs in the kernel with the lock of its log, and other appends wait for that lock. The append rolls
 * the segment, and finds a named pipe without a reader where the producer snapshot goes.
 */
@Quick
class HungWriteIT {
    private static final String STALLED = "gregor-stalled-request-";
    private static final short VERSION = 11;
    private static final int PROCESSORS = 3;
    private static final long LATER_MS = 7_200_000;

    private final List<RawClient> sick = new ArrayList<>();
    private final List<RawClient> others = new ArrayList<>();
    private GregorProcess node;
    private NodeJmx jmx;
    private Path pipe;

    @BeforeEach
    void hangAWrite() throws Exception {
        node = SharedNode.borrow();
        jmx = NodeJmx.attach(node);
        // no request counts as slow, however busy the machine is
        shell("config:set gregor.inline.request.max.us=" + Integer.MAX_VALUE + " num.network.threads=" + PROCESSORS);
        DataClients clients = new DataClients(node);
        clients.create("sick", 1, Map.of("segment.ms", "3600000", "retention.ms", "-1"));
        clients.create("healthy", 1, Map.of("retention.ms", "-1"));
        connect(sick, PROCESSORS, "sick");
        connect(others, 2 * PROCESSORS, "healthy");
        await().atMost(DataClients.LIMIT).until(() -> jmx.threads(STALLED).isEmpty());
        String directory = clients.admin()
                .describeLogDirs(List.of(1))
                .descriptions()
                .get(1)
                .get()
                .keySet()
                .iterator()
                .next();
        pipe = Path.of(directory, "sick-0", "%020d.snapshot".formatted(PROCESSORS));
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();
        for (RawClient client : sick) {
            client.send(produce("sick", LATER_MS), 1);
        }
        await().atMost(DataClients.LIMIT).until(() -> !jmx.threads(STALLED).isEmpty());
    }

    @AfterEach
    void close() throws IOException {
        endTheHang();
        for (RawClient client : sick) {
            client.close();
        }
        for (RawClient client : others) {
            client.close();
        }
        jmx.close();
    }

    @Test
    void clientsOfOtherPartitionsAreServedThroughAResizeAndAnUpdate() throws Exception {
        assertOthersAreServed();
        assertThat(jmx.threads(STALLED)).hasSizeBetween(1, PROCESSORS);

        shell("config:set num.network.threads=2");
        assertOthersAreServed();
        shell("felix:update io.gregor.transport");
        assertOthersAreServed();

        endTheHang();
        for (RawClient client : sick) {
            assertThat(client.receive(ApiKeys.PRODUCE, VERSION, 1).errorCounts())
                    .containsOnlyKeys(Errors.NONE);
        }
        await().atMost(DataClients.LIMIT).until(() -> jmx.threads(STALLED).isEmpty());
    }

    private void assertOthersAreServed() throws IOException {
        for (RawClient client : others) {
            assertThat(client.call(produce("healthy", 1), 2).errorCounts()).containsOnlyKeys(Errors.NONE);
        }
    }

    /** Takes the pipe out of the log's folder, and opens it until the snapshot has arrived. */
    private void endTheHang() throws IOException {
        if (pipe == null || !Files.exists(pipe)) {
            return;
        }
        Path moved = Files.move(pipe, node.home().resolve("pipe"));
        try (RandomAccessFile bothEnds = new RandomAccessFile(moved.toFile(), "rw");
                FileInputStream reader = new FileInputStream(bothEnds.getFD())) {
            await().atMost(DataClients.LIMIT).until(() -> reader.available() > 0);
        }
        Files.delete(moved);
    }

    private void connect(List<RawClient> clients, int count, String topic) throws IOException {
        for (int i = 0; i < count; i++) {
            RawClient client = RawClient.connect(node.port());
            clients.add(client);
            assertThat(client.call(produce(topic, 1), 0).errorCounts()).containsOnlyKeys(Errors.NONE);
        }
    }

    private void shell(String command) {
        GregorProcess.Finished reply = node.shell(command);
        assertThat(reply.status()).as(reply.output()).isZero();
    }

    private static ProduceRequest produce(String topic, long timestampMs) {
        ProduceRequestData produce = new ProduceRequestData().setAcks((short) 1).setTimeoutMs(30_000);
        MemoryRecords records =
                MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(timestampMs, new byte[10]));
        produce.topicData()
                .add(new TopicProduceData()
                        .setName(topic)
                        .setPartitionData(List.of(new PartitionProduceData().setRecords(records))));
        return new ProduceRequest(produce, VERSION);
    }
}
