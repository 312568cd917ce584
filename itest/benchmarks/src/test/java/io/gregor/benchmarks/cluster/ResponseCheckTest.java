package io.gregor.benchmarks.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.RequestUtils;
import org.junit.jupiter.api.Test;

class ResponseCheckTest {
    private static final Node NODE = new Node(
            Target.GREGOR,
            Shape.WARM_NODE,
            1,
            new Options(
                    new Options.Syntax(
                            List.of("small"), Set.of(), Map.of("--port", new Options.Range(14_000, 1_024, 65_000))),
                    "--dir",
                    "any"));
    private static final Cluster.Partition PARTITION = new Cluster.Partition(new Uuid(1, 2), 0, NODE);

    private Request request = Request.produce(PARTITION, 1, Request.SMALL_BATCH);
    private ResponseCheck check = new ResponseCheck(request);

    @Test
    void offsetThatWasAcknowledgedBeforeIsWrong() {
        assertThat(check.check(produced(1, Errors.NONE, 7), 1)).isEqualTo(Errors.NONE);

        assertThatThrownBy(() -> check.check(produced(2, Errors.NONE, 7), 2)).hasMessageStartingWith("wrong response");
    }

    @Test
    void errorIsReturned() {
        assertThat(check.check(produced(1, Errors.NOT_LEADER_OR_FOLLOWER, -1), 1))
                .isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    @Test
    void repetitionStillNeedsItsCorrelationId() {
        fetching();
        assertThat(check.check(fetched(1, Request.SMALL_BATCH), 1)).isEqualTo(Errors.NONE);

        assertThatThrownBy(() -> check.check(fetched(1, Request.SMALL_BATCH), 2))
                .isInstanceOf(IllegalStateException.class);
    }

    @Test
    void fetchWithoutItsRecordsIsWrong() {
        fetching();
        assertThat(check.check(fetched(1, Request.SMALL_BATCH), 1)).isEqualTo(Errors.NONE);

        assertThatThrownBy(() -> check.check(fetched(2, MemoryRecords.EMPTY), 2))
                .hasMessageStartingWith("wrong response");
    }

    private void fetching() {
        request = Request.fetch(List.of(PARTITION), 200);
        check = new ResponseCheck(request);
    }

    private ByteBuffer produced(int correlationId, Errors error, long offset) {
        ProduceResponseData body = new ProduceResponseData();
        var result = new ProduceResponseData.PartitionProduceResponse()
                .setErrorCode(error.code())
                .setBaseOffset(offset);
        body.responses()
                .add(new ProduceResponseData.TopicProduceResponse()
                        .setTopicId(PARTITION.topicId())
                        .setPartitionResponses(List.of(result)));
        return bytes(correlationId, body);
    }

    private ByteBuffer fetched(int correlationId, MemoryRecords records) {
        var topic = new FetchResponseData.FetchableTopicResponse()
                .setTopicId(PARTITION.topicId())
                .setPartitions(List.of(new FetchResponseData.PartitionData().setRecords(records)));
        return bytes(correlationId, new FetchResponseData().setResponses(List.of(topic)));
    }

    private ByteBuffer bytes(int correlationId, ApiMessage body) {
        short version = (short) request.version();
        return RequestUtils.serialize(
                new ResponseHeaderData().setCorrelationId(correlationId),
                request.api().responseHeaderVersion(version),
                body,
                version);
    }
}
