package io.gregor.junit.wire;

import io.gregor.junit.client.Client;
import io.gregor.junit.client.NotYetException;
import io.gregor.shared.fetch.AbortedBatches;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.utils.Utils;

/** Writes and reads records. Immutable. */
record RecordCalls(Brokers brokers, TopicCalls topics) {
    private static final int FETCH_BYTES = 1024 * 1024;

    long newProducerId() {
        return brokers.call(
                        brokers.any(),
                        new InitProducerIdRequestData().setTransactionalId(null),
                        InitProducerIdResponseData.class)
                .producerId();
    }

    void write(long producerId, String name, Client.Content content) {
        MetadataResponseTopic topic = topics.describe(name, true);
        NotYetException.unless(!topic.partitions().isEmpty(), "no topic=" + name);
        ByteBuffer key = content.key();
        int partition = key == null
                ? 0
                : Utils.toPositive(Utils.murmur2(Utils.toArray(key)))
                        % topic.partitions().size();
        Header[] headers = content.headers().entrySet().stream()
                .map(header -> new RecordHeader(header.getKey(), Utils.utf8(header.getValue())))
                .toArray(Header[]::new);
        MemoryRecords batch = MemoryRecords.withIdempotentRecords(
                Compression.NONE,
                producerId,
                (short) 0,
                0,
                new SimpleRecord(System.currentTimeMillis(), key, content.value(), headers));
        ProduceRequestData request =
                new ProduceRequestData().setAcks((short) -1).setTimeoutMs(Brokers.TIMEOUT_MS);
        request.topicData()
                .add(new TopicProduceData()
                        .setTopicId(topic.topicId())
                        .setPartitionData(List.of(
                                new PartitionProduceData().setIndex(partition).setRecords(batch))));
        brokers.call(leader(topic, partition), request, ApiMessage.class);
    }

    private static int leader(MetadataResponseTopic topic, int partition) {
        NotYetException.unless(partition < topic.partitions().size(), "no partition=" + topic.name() + "-" + partition);
        return topic.partitions().get(partition).leaderId();
    }

    /** A new leader names its end only once that includes all acknowledged records. */
    List<Client.Stored> read(String name, int partition, long from) {
        MetadataResponseTopic topic = topics.describe(name, false);
        long end = offset(topic, partition, ListOffsetsRequest.LATEST_TIMESTAMP);
        long next = Math.max(from, offset(topic, partition, ListOffsetsRequest.EARLIEST_TIMESTAMP));
        List<Client.Stored> all = new ArrayList<>();
        while (next < end) {
            long before = next;
            next = collect(fetch(topic, partition, next), next, all);
            NotYetException.unless(
                    next > before, "partition=" + name + "-" + partition + " has nothing at offset=" + next);
        }
        return all;
    }

    private long offset(MetadataResponseTopic topic, int partition, long which) {
        ListOffsetsRequestData request = new ListOffsetsRequestData()
                .setReplicaId(ListOffsetsRequest.CONSUMER_REPLICA_ID)
                .setIsolationLevel(IsolationLevel.READ_COMMITTED.id())
                .setTopics(List.of(new ListOffsetsTopic()
                        .setName(topic.name())
                        .setPartitions(List.of(new ListOffsetsPartition()
                                .setPartitionIndex(partition)
                                .setTimestamp(which)))));
        ListOffsetsResponseData response =
                brokers.call(leader(topic, partition), request, ListOffsetsResponseData.class);
        return response.topics().get(0).partitions().get(0).offset();
    }

    private FetchResponseData.PartitionData fetch(MetadataResponseTopic topic, int partition, long offset) {
        FetchPartition wanted = new FetchPartition()
                .setPartition(partition)
                .setFetchOffset(offset)
                .setPartitionMaxBytes(FETCH_BYTES);
        FetchRequestData request = new FetchRequestData()
                .setIsolationLevel(IsolationLevel.READ_COMMITTED.id())
                .setTopics(List.of(new FetchTopic().setTopicId(topic.topicId()).setPartitions(List.of(wanted))));
        FetchResponseData response =
                brokers.call(leader(topic, partition), request, FetchResponseData.class, Errors.OFFSET_OUT_OF_RANGE);
        NotYetException.unless(!response.responses().isEmpty(), "a quota throttles the fetch");
        return response.responses().get(0).partitions().get(0);
    }

    /** Returns the offset at which to go on. */
    private static long collect(FetchResponseData.PartitionData data, long from, List<Client.Stored> all) {
        AbortedBatches aborted = new AbortedBatches(Objects.requireNonNullElse(data.abortedTransactions(), List.of()));
        long next = from;
        for (RecordBatch batch :
                ((MemoryRecords) Objects.requireNonNullElse(data.records(), MemoryRecords.EMPTY)).batches()) {
            next = batch.nextOffset();
            if (!aborted.isAborted(batch) && !batch.isControlBatch()) {
                for (Record record : batch) {
                    if (record.offset() >= from) {
                        all.add(new Client.Stored(record.offset(), content(record)));
                    }
                }
            }
        }
        return next;
    }

    private static Client.Content content(Record record) {
        Map<String, String> headers = new LinkedHashMap<>();
        for (Header header : record.headers()) {
            headers.put(header.key(), header.value() == null ? "" : Utils.utf8(header.value()));
        }
        return new Client.Content(record.key(), record.value(), Collections.unmodifiableMap(headers));
    }
}
