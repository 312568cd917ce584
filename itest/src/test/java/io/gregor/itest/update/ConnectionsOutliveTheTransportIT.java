package io.gregor.itest.update;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gregor.itest.Background;
import io.gregor.itest.GregorProcess;
import io.gregor.itest.GregorProcess.Finished;
import io.gregor.itest.cluster.Waits;
import io.gregor.itest.security.SecuredNode;
import io.gregor.testkit.RawClient;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLContext;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Connections in the states that a load of small requests does not have when the transport is replaced. */
class ConnectionsOutliveTheTransportIT {
    private static final String TOPIC = "large";
    private static final short FETCH_VERSION = 12;
    private static final int RECORDS = 16;
    private static final int RECORD_BYTES = 900_000;

    private final MetadataRequest metadata = new MetadataRequest(new MetadataRequestData(), (short) 12);

    @TempDir
    Path home;

    @TempDir
    Path releases;

    @Test
    void eachGoesOnWhereItWas() throws Exception {
        try (SecuredNode secured = SecuredNode.start(home);
                RawClient inLength = RawClient.connect(secured.process().port());
                RawClient inBody = RawClient.connect(secured.process().port());
                RawClient waiting = RawClient.connect(secured.process().port());
                RawClient slowReader = RawClient.connect(secured.process().port());
                Producer<byte[], byte[]> producer =
                        new KafkaProducer<>(secured.clients(), new ByteArraySerializer(), new ByteArraySerializer())) {
            for (int i = 0; i < RECORDS; i++) {
                write(producer, RECORD_BYTES);
            }
            byte[] request = frame();

            inBody.sendBytes(Arrays.copyOf(request, 9));
            waiting.send(fetchFrom(RECORDS), 1);
            waiting.send(metadata, 2);
            slowReader.send(fetchFrom(0), 1);

            replaceDuringHandshakes(secured, inLength, inBody);

            inLength.sendBytes(Arrays.copyOfRange(request, 3, request.length));
            inBody.sendBytes(Arrays.copyOfRange(request, 12, request.length));
            assertThat(inLength.receive(ApiKeys.METADATA, metadata.version(), 1))
                    .isNotNull();
            assertThat(inBody.receive(ApiKeys.METADATA, metadata.version(), 1)).isNotNull();
            assertThat(recordsOf(slowReader)).isGreaterThanOrEqualTo(RECORDS);
            write(producer, 1);
            assertThat(recordsOf(waiting)).isOne();
            assertThat(waiting.receive(ApiKeys.METADATA, metadata.version(), 2)).isNotNull();
            waitThroughAnUpdate(secured.process(), waiting, producer);
            assertThat(secured.process().loggedErrors()).isEmpty();
        }
    }

    /** An update that had to end the requests in flight would complete this Fetch without a record. */
    private void waitThroughAnUpdate(GregorProcess node, RawClient waiting, Producer<byte[], byte[]> producer)
            throws Exception {
        Path next = NextRelease.in(releases, "9.0.1")
                .changing(List.of("transport", "dispatch"))
                .directory();
        waiting.send(fetchFrom(RECORDS + 1), 1);

        CompletableFuture<Finished> update = Background.supply(() -> node.shell("update:apply " + next + " --for 2s"));
        await().until(() ->
                update.isDone() || node.shell("update:show").output().contains("watching"));
        write(producer, 1);

        assertThat(recordsOf(waiting)).isOne();
        Finished reply = Waits.get(update);
        assertThat(reply.status()).as(reply.output()).isZero();
    }

    private void replaceDuringHandshakes(SecuredNode secured, RawClient inLength, RawClient inBody) throws Exception {
        AtomicBoolean isOver = new AtomicBoolean();
        try (DefaultSslEngineFactory tls = new DefaultSslEngineFactory()) {
            tls.configure(new AdminClientConfig(secured.clients(SecurityProtocol.SSL)).values());
            FutureTask<Integer> handshakes = new FutureTask<>(() -> {
                int count = 0;
                for (; !isOver.get(); count++) {
                    callOverNewConnection(tls.sslContext(), secured.port(SecurityProtocol.SSL));
                }
                return count;
            });
            new Thread(handshakes).start();
            try {
                for (int i = 0; i < 3; i++) {
                    inLength.sendBytes(frame()[i]); // a frame may stall for only 30 s
                    inBody.sendBytes(frame()[9 + i]);
                    Finished reply = secured.process().shell("felix:update io.gregor.transport");
                    assertThat(reply.status()).as(reply.output()).isZero();
                }
            } finally {
                isOver.set(true);
            }
            assertThat(handshakes.get()).isPositive();
        }
    }

    private void callOverNewConnection(SSLContext tls, int port) throws IOException {
        try (Socket socket = tls.getSocketFactory().createSocket("localhost", port)) {
            socket.setSoTimeout(30_000);
            socket.getOutputStream().write(frame());
            assertThat(new DataInputStream(socket.getInputStream()).readInt()).isPositive();
        }
    }

    private byte[] frame() {
        byte[] request = RawClient.bytes(metadata, 1);
        return ByteBuffer.allocate(Integer.BYTES + request.length)
                .putInt(request.length)
                .put(request)
                .array();
    }

    private static void write(Producer<byte[], byte[]> producer, int bytes) throws Exception {
        producer.send(new ProducerRecord<>(TOPIC, 0, null, new byte[bytes])).get();
    }

    private static FetchRequest fetchFrom(long offset) {
        FetchRequestData.FetchPartition partition =
                new FetchRequestData.FetchPartition().setFetchOffset(offset).setPartitionMaxBytes(Integer.MAX_VALUE);
        return new FetchRequest(
                new FetchRequestData()
                        .setMaxWaitMs(600_000)
                        .setMinBytes(1)
                        .setTopics(List.of(new FetchRequestData.FetchTopic()
                                .setTopic(TOPIC)
                                .setPartitions(List.of(partition)))),
                FETCH_VERSION);
    }

    private static int recordsOf(RawClient client) throws IOException {
        FetchResponse response = (FetchResponse) client.receive(ApiKeys.FETCH, FETCH_VERSION, 1);
        int count = 0;
        for (RecordBatch batch : FetchResponse.recordsOrFail(
                        response.data().responses().get(0).partitions().get(0))
                .batches()) {
            batch.ensureValid();
            count++;
        }
        return count;
    }
}
