package io.gregor.benchmarks.cluster;

import io.gregor.testkit.RawClient;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;

/** A request and the node that it goes to. The versions are fixed, so that all targets get the same bytes. Immutable. */
public record Request(Node node, int version, ApiMessage body) {
    public static final MemoryRecords SMALL_BATCH = batch(1, 100);
    public static final int ACKS_ALL = -1;
    public static final int CORRELATION_ID_POSITION = 8;

    private static final String CLIENT_ID = "benchmark";

    public static MemoryRecords batch(int count, int valueBytes) {
        byte[] value = new byte[valueBytes];
        new Random(0).nextBytes(value);
        SimpleRecord[] records = new SimpleRecord[count];
        Arrays.fill(records, new SimpleRecord(System.currentTimeMillis(), value));
        return MemoryRecords.withRecords(Compression.NONE, records);
    }

    public static Request apiVersions(Node node) {
        return new Request(
                node,
                4,
                new ApiVersionsRequestData().setClientSoftwareName(CLIENT_ID).setClientSoftwareVersion("1"));
    }

    public static Request metadata(Node node, List<String> topics) {
        var named = topics.stream()
                .map(topic -> new MetadataRequestData.MetadataRequestTopic().setName(topic))
                .toList();
        return new Request(
                node,
                12,
                new MetadataRequestData().setAllowAutoTopicCreation(false).setTopics(named));
    }

    /** One request for each partition. */
    public static List<Request> produce(List<Cluster.Partition> partitions, int acks, MemoryRecords batch) {
        return partitions.stream()
                .map(partition -> produce(partition, acks, batch))
                .toList();
    }

    public static Request produce(Cluster.Partition partition, int acks, MemoryRecords batch) {
        ProduceRequestData body = new ProduceRequestData().setAcks((short) acks).setTimeoutMs(30_000);
        var records = new ProduceRequestData.PartitionProduceData()
                .setIndex(partition.index())
                .setRecords(batch);
        body.topicData()
                .add(new ProduceRequestData.TopicProduceData()
                        .setTopicId(partition.topicId())
                        .setPartitionData(List.of(records)));
        return new Request(partition.leader(), 13, body);
    }

    /** Reads partitions of one topic and leader from offset 0, without a fetch session and without waiting. */
    public static Request fetch(List<Cluster.Partition> partitions, int partitionMaxBytes) {
        var wanted = partitions.stream()
                .map(partition -> new FetchRequestData.FetchPartition()
                        .setPartition(partition.index())
                        .setPartitionMaxBytes(partitionMaxBytes))
                .toList();
        var topic = new FetchRequestData.FetchTopic()
                .setTopicId(partitions.get(0).topicId())
                .setPartitions(wanted);
        return new Request(
                partitions.get(0).leader(),
                17,
                new FetchRequestData().setMinBytes(1).setTopics(List.of(topic)));
    }

    ApiKeys api() {
        return ApiKeys.forId(body.apiKey());
    }

    /** The bytes for the socket, with correlation id 0. */
    public ByteBuffer frame() {
        RequestHeader header = header(0);
        return RawClient.frame(RequestUtils.serialize(header.data(), header.headerVersion(), body, (short) version));
    }

    /** The same in a buffer that a channel writes without a copy. */
    public ByteBuffer directFrame() {
        ByteBuffer frame = frame();
        return ByteBuffer.allocateDirect(frame.remaining()).put(frame).flip();
    }

    /** Reads a response without its length. Throws if it has another correlation id. */
    public AbstractResponse parse(ByteBuffer response, int correlationId) {
        return AbstractResponse.parseResponse(response, header(correlationId));
    }

    /** One of the errors in the response, or {@code NONE}. */
    public static Errors error(AbstractResponse response) {
        for (Errors error : response.errorCounts().keySet()) {
            if (error != Errors.NONE) {
                return error;
            }
        }
        return Errors.NONE;
    }

    private RequestHeader header(int correlationId) {
        return new RequestHeader(api(), (short) version, CLIENT_ID, correlationId);
    }

    @Override
    public String toString() {
        return "request=" + api().name + " node=" + node.home();
    }
}
