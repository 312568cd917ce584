package io.gregor.benchmarks.cluster;

import java.nio.ByteBuffer;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FetchResponse;

/** Checks the responses of one connection to a request that it repeats. Owned by the thread that reads them. */
public final class ResponseCheck {
    private static final int MAX_REMEMBERED_BYTES = 4_096;

    private final Request request;
    private ByteBuffer lastRight = ByteBuffer.allocate(0);
    private long lastOffset = -1;

    public ResponseCheck(Request request) {
        this.request = request;
    }

    /**
     * The error of a response without its length. Throws if it belongs to another request, acknowledges no new offset,
     * or lacks the fetched records. A repetition of a right response is only compared, which spares the shared cores.
     */
    public Errors check(ByteBuffer response, int correlationId) {
        ByteBuffer rest = response.slice(response.position() + Integer.BYTES, response.remaining() - Integer.BYTES);
        if (response.getInt(response.position()) == correlationId && rest.equals(lastRight)) {
            return Errors.NONE;
        }
        AbstractResponse parsed = request.parse(response, correlationId);
        Errors error = Request.error(parsed);
        if (error != Errors.NONE) {
            return error;
        }
        if (!isRight(parsed.data())) {
            throw new IllegalStateException("wrong response: " + request + " body=" + parsed.data());
        }
        if (request.api() != ApiKeys.PRODUCE && rest.remaining() <= MAX_REMEMBERED_BYTES) {
            lastRight = ByteBuffer.allocate(rest.remaining()).put(rest).flip();
        }
        return Errors.NONE;
    }

    private boolean isRight(ApiMessage response) {
        if (response instanceof ProduceResponseData produced) {
            return acknowledgesNewOffset((ProduceRequestData) request.body(), produced);
        }
        if (response instanceof FetchResponseData fetched) {
            return hasRecords((FetchRequestData) request.body(), fetched);
        }
        if (response instanceof MetadataResponseData metadata) {
            return metadata.topics().size()
                    == ((MetadataRequestData) request.body()).topics().size();
        }
        return true;
    }

    private boolean acknowledgesNewOffset(ProduceRequestData asked, ProduceResponseData response) {
        int index = asked.topicData().iterator().next().partitionData().get(0).index();
        var result = response.responses().iterator().next().partitionResponses().get(0);
        boolean isNew = result.baseOffset() > lastOffset;
        lastOffset = result.baseOffset();
        return isNew && result.index() == index;
    }

    /** A broker may leave out the part of a batch that does not fit, so half of the limit is enough. */
    private static boolean hasRecords(FetchRequestData asked, FetchResponseData response) {
        var wanted = asked.topics().get(0).partitions();
        var partitions = response.responses().stream()
                .flatMap(topic -> topic.partitions().stream())
                .toList();
        return partitions.size() == wanted.size()
                && partitions.stream()
                        .map(FetchResponse::recordsOrFail)
                        .allMatch(records ->
                                records.sizeInBytes() >= wanted.get(0).partitionMaxBytes() / 2
                                        && beginsTheLog(records));
    }

    private static boolean beginsTheLog(Records records) {
        RecordBatch first = records.batches().iterator().next();
        return first.baseOffset() == 0 && first.isValid();
    }
}
