package io.gregor.itest.longrun.filters;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.cluster.Waits;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.utils.Utils;

/** A consumer whose application is busy: it has sent a fetch, and does not read the response. Owned by one thread at a time. */
final class LaggingReader implements AutoCloseable {
    private static final RequestHeader HEADER = new RequestHeader(ApiKeys.FETCH, (short) 12, "lagging", 0);

    private final Socket socket = new Socket();
    private final String topic;

    LaggingReader(int port, String topic, int partitions) throws IOException {
        this.topic = topic;
        socket.setReceiveBufferSize(64 << 10);
        socket.setSoTimeout((int) Waits.LIMIT.toMillis());
        socket.connect(new InetSocketAddress("127.0.0.1", port));
        fetch(partitions);
    }

    /** Reads on until it gets a record. */
    String firstValue() {
        try {
            DataInputStream in = new DataInputStream(socket.getInputStream());
            while (true) {
                var response = (FetchResponse)
                        AbstractResponse.parseResponse(ByteBuffer.wrap(in.readNBytes(in.readInt())), HEADER);
                for (var partition : response.data().responses().get(0).partitions()) {
                    assertThat(partition.errorCode()).isZero();
                    var records =
                            FetchResponse.recordsOrFail(partition).records().iterator();
                    if (records.hasNext()) {
                        return Utils.utf8(records.next().value());
                    }
                }
                fetch(1);
            }
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
    }

    private void fetch(int partitions) throws IOException {
        var wanted = new FetchRequestData.FetchTopic().setTopic(topic);
        for (int i = 0; i < partitions; i++) {
            wanted.partitions()
                    .add(new FetchRequestData.FetchPartition().setPartition(i).setPartitionMaxBytes(1 << 20));
        }
        FetchRequestData data =
                new FetchRequestData().setMaxWaitMs(500).setMinBytes(1).setTopics(List.of(wanted));
        ByteBuffer request = new FetchRequest(data, HEADER.apiVersion()).serializeWithHeader(HEADER);
        socket.getOutputStream()
                .write(ByteBuffer.allocate(Integer.BYTES + request.remaining())
                        .putInt(request.remaining())
                        .put(request)
                        .array());
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
