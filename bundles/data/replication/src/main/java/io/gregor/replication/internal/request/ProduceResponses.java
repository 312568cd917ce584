package io.gregor.replication.internal.request;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.requests.ProduceResponse;
import org.apache.kafka.common.requests.ProduceResponse.PartitionResponse;
import org.apache.kafka.server.LogAppendResult;
import org.apache.kafka.server.LogAppendResult.LogAppendSummary;

/** Converts append results to produce responses. Immutable. */
final class ProduceResponses {
    private ProduceResponses() {}

    /** The response for an append that needs no further acknowledgement. */
    static PartitionResponse of(LogAppendResult result) {
        LogAppendSummary summary = result.logAppendSummary();
        return new PartitionResponse(
                result.error(),
                summary.firstOffset(),
                summary.logAppendTime(),
                summary.logStartOffset(),
                summary.recordErrors(),
                result.errorMessage());
    }

    /** The responses for a request with an invalid {@code acks} value. */
    static List<PartitionResponse> invalidAcks(int count) {
        List<PartitionResponse> responses = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            responses.add(new PartitionResponse(
                    Errors.INVALID_REQUIRED_ACKS,
                    ProduceResponse.INVALID_OFFSET,
                    RecordBatch.NO_TIMESTAMP,
                    ProduceResponse.INVALID_OFFSET));
        }
        return responses;
    }

    /**
     * Kafka's DelayedProduce updates one response per partition, in place. Copies its error to the request's earlier
     * appends to the same partition.
     */
    static void copyErrorsToRepeated(
            List<TopicIdPartition> targets,
            List<PartitionResponse> responses,
            Map<TopicIdPartition, PartitionResponse> settled) {
        for (int i = 0; i < targets.size(); i++) {
            PartitionResponse response = responses.get(i);
            PartitionResponse last = settled.get(targets.get(i));
            if (last != null && response.error == Errors.NONE) {
                response.error = last.error;
            }
        }
    }
}
