package io.gregor.itest.shipped;

import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.ProduceResponse;
import org.apache.kafka.common.utils.Utils;

/** Produce requests with exactly these records and sequences, as a producer would send them again. Immutable. */
public final class Batches {
    private Batches() {}

    public static ProduceRequest produce(TopicPartition partition, Compression codec, int sequence, String... values) {
        return produce(
                partition,
                MemoryRecords.withIdempotentRecords(
                        codec,
                        900_000,
                        (short) 0,
                        sequence,
                        Stream.of(values)
                                .map(value -> new SimpleRecord(System.currentTimeMillis(), Utils.utf8(value)))
                                .toArray(SimpleRecord[]::new)));
    }

    public static ProduceRequest produce(TopicPartition partition, MemoryRecords batch) {
        ProduceRequestData data = new ProduceRequestData().setAcks((short) -1).setTimeoutMs(30_000);
        data.topicData()
                .add(new TopicProduceData()
                        .setName(partition.topic())
                        .setPartitionData(List.of(new PartitionProduceData()
                                .setIndex(partition.partition())
                                .setRecords(batch))));
        return new ProduceRequest(data, (short) 11);
    }

    /** The first offset, or the error with the indexes of the bad records. */
    public static String result(AbstractResponse response) {
        var result = ((ProduceResponse) response)
                .data()
                .responses()
                .iterator()
                .next()
                .partitionResponses()
                .get(0);
        return result.errorCode() == 0
                ? "offset " + result.baseOffset()
                : Errors.forCode(result.errorCode()) + " "
                        + result.recordErrors().stream()
                                .map(one -> one.batchIndex())
                                .toList();
    }
}
