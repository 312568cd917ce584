package io.gregor.dispatch.internal.filter;

import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsPartition;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsTopic;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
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
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;

/** Requests for some topics, in each API that can refuse one. */
final class TopicMessages {
    private TopicMessages() {}

    static Uuid id(String topic) {
        return new Uuid(7, topic.hashCode());
    }

    static ProduceRequestData produce(int acks, String... topics) {
        var data = new ProduceRequestData().setAcks((short) acks);
        for (String name : topics) {
            data.topicData()
                    .add(new TopicProduceData()
                            .setName(name)
                            .setTopicId(id(name))
                            .setPartitionData(List.of(new PartitionProduceData().setRecords(records()))));
        }
        return data;
    }

    static MemoryRecords records() {
        return MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(1, Utils.utf8("value")));
    }

    static ApiMessage of(ApiKeys api, short version, String... topics) {
        if (api == ApiKeys.PRODUCE) {
            return produce(1, topics);
        }
        ApiMessage data = api.messageType.newRequest();
        Stream.of(topics).forEach(name -> add(data, version, name));
        return data;
    }

    private static void add(ApiMessage data, short version, String name) {
        byte type = ConfigResource.Type.TOPIC.id();
        if (data instanceof ListOffsetsRequestData list) {
            list.topics().add(new ListOffsetsTopic().setName(name).setPartitions(List.of(new ListOffsetsPartition())));
        } else if (data instanceof MetadataRequestData metadata) {
            metadata.topics()
                    .add(
                            version < 12
                                    ? new MetadataRequestTopic().setName(name)
                                    : new MetadataRequestTopic().setName(null).setTopicId(id(name)));
        } else if (data instanceof OffsetCommitRequestData commit) {
            commit.topics()
                    .add(new OffsetCommitRequestTopic()
                            .setName(name)
                            .setTopicId(id(name))
                            .setPartitions(List.of(new OffsetCommitRequestPartition())));
        } else if (data instanceof TxnOffsetCommitRequestData commit) {
            commit.topics()
                    .add(new TxnOffsetCommitRequestTopic()
                            .setName(name)
                            .setTopicId(id(name))
                            .setPartitions(List.of(new TxnOffsetCommitRequestPartition())));
        } else if (data instanceof CreateTopicsRequestData create) {
            create.topics().add(new CreatableTopic().setName(name));
        } else if (data instanceof CreatePartitionsRequestData grow) {
            grow.topics().add(new CreatePartitionsTopic().setName(name));
        } else if (data instanceof DeleteTopicsRequestData delete && version < 6) {
            delete.topicNames().add(name);
        } else if (data instanceof DeleteTopicsRequestData delete) {
            delete.topics().add(new DeleteTopicState().setTopicId(id(name)));
        } else if (data instanceof DeleteRecordsRequestData purge) {
            purge.topics()
                    .add(new DeleteRecordsTopic().setName(name).setPartitions(List.of(new DeleteRecordsPartition())));
        } else if (data instanceof AlterConfigsRequestData alter) {
            alter.resources()
                    .add(new AlterConfigsRequestData.AlterConfigsResource()
                            .setResourceType(type)
                            .setResourceName(name));
        } else {
            ((IncrementalAlterConfigsRequestData) data)
                    .resources()
                    .add(new IncrementalAlterConfigsRequestData.AlterConfigsResource()
                            .setResourceType(type)
                            .setResourceName(name));
        }
    }
}
