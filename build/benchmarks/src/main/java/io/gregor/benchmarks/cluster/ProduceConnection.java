package io.gregor.benchmarks.cluster;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.List;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.requests.ResponseHeader;

/** A socket that sends one prebuilt Produce request again and again. Owned by the thread of its load. */
final class ProduceConnection {
    private static final short VERSION = 13;
    private static final int TIMEOUT_MS = 30_000;
    private static final int CORRELATION_ID_POSITION = 8;

    private final Cluster.Partition partition;
    private final SocketChannel socket;
    private final SelectionKey key;
    private final ByteBuffer request;
    private final ByteBuffer response = ByteBuffer.allocateDirect(4_096);
    private int correlationId;
    private long lastOffset = -1;
    private long sentNs;

    ProduceConnection(Cluster.Partition partition, MemoryRecords batch, Selector selector) throws IOException {
        this.partition = partition;
        request = frame(partition, batch);
        socket = SocketChannel.open(new InetSocketAddress(
                InetAddress.getLoopbackAddress(), partition.leader().port()));
        socket.setOption(StandardSocketOptions.TCP_NODELAY, true).configureBlocking(false);
        key = socket.register(selector, SelectionKey.OP_READ, this);
    }

    private static ByteBuffer frame(Cluster.Partition partition, MemoryRecords batch) {
        ProduceRequestData body = new ProduceRequestData().setAcks((short) -1).setTimeoutMs(TIMEOUT_MS);
        var records = new ProduceRequestData.PartitionProduceData()
                .setIndex(partition.index())
                .setRecords(batch);
        body.topicData()
                .add(new ProduceRequestData.TopicProduceData()
                        .setTopicId(partition.topicId())
                        .setPartitionData(List.of(records)));
        RequestHeader header = new RequestHeader(ApiKeys.PRODUCE, VERSION, "benchmark", 0);
        ByteBuffer bytes = RequestUtils.serialize(header.data(), header.headerVersion(), body, VERSION);
        return ByteBuffer.allocateDirect(Integer.BYTES + bytes.remaining())
                .putInt(bytes.remaining())
                .put(bytes);
    }

    void send() throws IOException {
        request.clear().putInt(CORRELATION_ID_POSITION, ++correlationId);
        response.clear();
        sentNs = System.nanoTime();
        write();
    }

    long sentNs() {
        return sentNs;
    }

    /** Writes or reads what the socket is ready for. Returns whether the response is complete. */
    boolean proceed() throws IOException {
        if (request.hasRemaining()) {
            write();
            return false;
        }
        if (socket.read(response) < 0) {
            throw new EOFException("the node closed a connection: " + this);
        }
        return response.position() >= Integer.BYTES && response.position() >= Integer.BYTES + response.getInt(0);
    }

    private void write() throws IOException {
        socket.write(request);
        key.interestOps(request.hasRemaining() ? SelectionKey.OP_WRITE : SelectionKey.OP_READ);
    }

    /** The error of the complete response. Throws if it belongs to another request or acknowledges no new offset. */
    Errors result() {
        response.flip().position(Integer.BYTES);
        ResponseHeader header = ResponseHeader.parse(response, ApiKeys.PRODUCE.responseHeaderVersion(VERSION));
        ProduceResponseData body = new ProduceResponseData(new ByteBufferAccessor(response), VERSION);
        var result = body.responses().iterator().next().partitionResponses().get(0);
        Errors error = Errors.forCode(result.errorCode());
        if (header.correlationId() != correlationId
                || result.index() != partition.index()
                || (error == Errors.NONE && result.baseOffset() <= lastOffset)) {
            throw new IllegalStateException("wrong response: " + this + " header=" + header + " body=" + body);
        }
        lastOffset = Math.max(lastOffset, result.baseOffset());
        return error;
    }

    void close() throws IOException {
        socket.close();
    }

    @Override
    public String toString() {
        return "node=" + partition.leader().home() + " partition=" + partition.index();
    }
}
