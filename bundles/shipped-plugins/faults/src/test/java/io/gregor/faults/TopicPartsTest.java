package io.gregor.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.rules.Names;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.CreateTopicsRequest;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.OffsetCommitRequest;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.TxnOffsetCommitRequest;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class TopicPartsTest {
    private static final Names ORDERS = new Names(List.of("orders"));

    static Stream<AbstractRequest> requests() {
        var produce = new ProduceRequestData().setAcks((short) 1);
        var offsets = new ListOffsetsRequestData();
        var metadata = new MetadataRequestData();
        var commit = new OffsetCommitRequestData();
        var transactional = new TxnOffsetCommitRequestData();
        var create = new CreateTopicsRequestData();
        for (String name : List.of("orders", "other", "third")) {
            Uuid id = Uuid.randomUuid();
            produce.topicData()
                    .add(new TopicProduceData()
                            .setName(name)
                            .setTopicId(id)
                            .setPartitionData(List.of(new PartitionProduceData().setRecords(MemoryRecords.EMPTY))));
            offsets.topics()
                    .add(new ListOffsetsTopic().setName(name).setPartitions(List.of(new ListOffsetsPartition())));
            metadata.topics().add(new MetadataRequestTopic().setName(name));
            commit.topics()
                    .add(new OffsetCommitRequestTopic()
                            .setName(name)
                            .setTopicId(id)
                            .setPartitions(List.of(new OffsetCommitRequestPartition())));
            transactional
                    .topics()
                    .add(new TxnOffsetCommitRequestTopic()
                            .setName(name)
                            .setTopicId(id)
                            .setPartitions(List.of(new TxnOffsetCommitRequestPartition())));
            create.topics().add(new CreatableTopic().setName(name));
        }
        Map<ApiKeys, Function<Short, AbstractRequest>> all = Map.of(
                ApiKeys.PRODUCE, version -> new ProduceRequest(produce, version),
                ApiKeys.LIST_OFFSETS,
                        version ->
                                ListOffsetsRequest.parse(MessageUtil.toByteBufferAccessor(offsets, version), version),
                ApiKeys.METADATA, version -> new MetadataRequest(metadata, version),
                ApiKeys.OFFSET_COMMIT, version -> new OffsetCommitRequest(commit, version),
                ApiKeys.TXN_OFFSET_COMMIT, version -> new TxnOffsetCommitRequest(transactional, version),
                ApiKeys.CREATE_TOPICS, version -> new CreateTopicsRequest(create, version));
        return TopicParts.apis().stream().filter(api -> api != ApiKeys.FETCH).flatMap(api -> api.allVersions().stream()
                .map(all.get(api)));
    }

    @ParameterizedTest
    @MethodSource("requests")
    void onlyTheChosenTopicGetsTheError(AbstractRequest request) {
        short version = request.version();
        AbstractResponse ofHandler =
                TopicParts.without(request, ORDERS).getErrorResponse(Errors.REQUEST_TIMED_OUT.exception());

        AbstractResponse merged = TopicParts.with(
                ofHandler, TopicParts.refusal(request, ORDERS, Errors.POLICY_VIOLATION.exception()), version);

        assertThat(TopicParts.names(request, ORDERS)).isTrue();
        assertThat(AbstractResponse.parseResponse(
                                request.apiKey(), MessageUtil.toByteBufferAccessor(merged.data(), version), version)
                        .errorCounts())
                .isEqualTo(Map.of(Errors.POLICY_VIOLATION, 1, Errors.REQUEST_TIMED_OUT, 2));
    }
}
