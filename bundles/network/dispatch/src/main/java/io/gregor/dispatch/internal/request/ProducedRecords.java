package io.gregor.dispatch.internal.request;

import java.nio.ByteBuffer;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.ProduceRequest;
import org.jspecify.annotations.Nullable;

/** Frees a Produce request from its receive buffer. It leaves other requests alone. Immutable. */
public final class ProducedRecords {
    private ProducedRecords() {}

    /** Kafka's {@code clearPartitionRecords} would build a map, and take the topics away from filters and handlers. */
    public static void drop(@Nullable AbstractRequest body) {
        replace(body, records -> MemoryRecords.EMPTY);
    }

    /** Moves the records to buffers of their own. */
    public static void copy(@Nullable AbstractRequest body) {
        replace(
                body,
                records -> MemoryRecords.readableRecords(ByteBuffer.allocate(records.sizeInBytes())
                        .put(records.buffer())
                        .flip()));
    }

    private static void replace(@Nullable AbstractRequest body, UnaryOperator<MemoryRecords> change) {
        if (!(body instanceof ProduceRequest produce)) {
            return;
        }
        ProduceRequestData data;
        try {
            data = produce.data();
        } catch (IllegalStateException clearedByItsHandler) {
            return;
        }
        for (TopicProduceData topic : data.topicData()) {
            for (PartitionProduceData partition : topic.partitionData()) {
                partition.setRecords(
                        partition.records() instanceof MemoryRecords records
                                ? change.apply(records)
                                : MemoryRecords.EMPTY);
            }
        }
    }
}
