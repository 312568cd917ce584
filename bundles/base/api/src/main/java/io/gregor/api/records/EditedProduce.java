package io.gregor.api.records;

import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceDataCollection;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.requests.ProduceRequest;

/**
 * Replaces the records of a Produce request, partition by partition. Immutable.
 *
 * @deprecated implement {@link RecordFilter}, which runs after authorization and fails one partition at a time
 */
@Deprecated
public final class EditedProduce {
    private EditedProduce() {}

    /**
     * Passes the records of each partition to {@code edit}, and builds a new request if any were changed. Unchanged
     * records stay in the receive buffer, and all other fields are copied. The original request is not modified. Any
     * thread may call it. Blocks only while {@code edit} does.
     *
     * @param request the request, with its records
     * @param edit called for each partition that has records; its exceptions propagate
     * @return the same object if no records were changed; else a request of the same version
     * @throws IllegalStateException if the request's records were cleared
     * @see <a href="https://kafka.apache.org/protocol#The_Messages_Produce">Kafka protocol, Produce</a>
     */
    public static ProduceRequest edit(ProduceRequest request, PartitionEdit edit) {
        ProduceRequestData data = request.data();
        TopicProduceDataCollection topics =
                new TopicProduceDataCollection(data.topicData().size());
        boolean isChanged = false;
        for (TopicProduceData topic : data.topicData()) {
            List<PartitionProduceData> partitions = edited(topic, edit);
            isChanged |= partitions != topic.partitionData();
            topics.mustAdd(withPartitions(topic, partitions));
        }
        return isChanged ? new ProduceRequest(withTopics(data, topics), request.version()) : request;
    }

    /** The same list if nothing was changed. */
    private static List<PartitionProduceData> edited(TopicProduceData topic, PartitionEdit edit) {
        List<PartitionProduceData> partitions = topic.partitionData();
        List<PartitionProduceData> edited = new ArrayList<>(partitions);
        boolean isChanged = false;
        for (int i = 0; i < edited.size(); i++) {
            PartitionProduceData partition = edited.get(i);
            BaseRecords records = partition.records();
            if (records != null) {
                BaseRecords after = edit.edit(topic, partition.index(), records);
                if (after != records) {
                    edited.set(i, withRecords(partition, after));
                    isChanged = true;
                }
            }
        }
        return isChanged ? edited : partitions;
    }

    private static PartitionProduceData withRecords(PartitionProduceData partition, BaseRecords records) {
        PartitionProduceData copy =
                new PartitionProduceData().setIndex(partition.index()).setRecords(records);
        copy.unknownTaggedFields().addAll(partition.unknownTaggedFields());
        return copy;
    }

    /** Always copies, because a topic element can belong to only one collection. */
    private static TopicProduceData withPartitions(TopicProduceData topic, List<PartitionProduceData> partitions) {
        TopicProduceData copy = new TopicProduceData()
                .setName(topic.name())
                .setTopicId(topic.topicId())
                .setPartitionData(partitions);
        copy.unknownTaggedFields().addAll(topic.unknownTaggedFields());
        return copy;
    }

    private static ProduceRequestData withTopics(ProduceRequestData data, TopicProduceDataCollection topics) {
        ProduceRequestData copy = new ProduceRequestData()
                .setTransactionalId(data.transactionalId())
                .setAcks(data.acks())
                .setTimeoutMs(data.timeoutMs())
                .setTopicData(topics);
        copy.unknownTaggedFields().addAll(data.unknownTaggedFields());
        return copy;
    }
}
