package io.gregor.replication.internal;

import java.util.List;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.metadata.ConfigRecord;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.RegisterBrokerRecord;
import org.apache.kafka.common.metadata.RemoveTopicRecord;
import org.apache.kafka.common.metadata.TopicRecord;

/** Builds the metadata records that tests apply to a {@link TestBroker}. Immutable. */
final class MetadataRecords {

    private MetadataRecords() {}

    static TopicRecord topic(TopicIdPartition partition) {
        return new TopicRecord().setName(partition.topic()).setTopicId(partition.topicId());
    }

    /** A broker that is alive. */
    static RegisterBrokerRecord broker(int id, long epoch) {
        return new RegisterBrokerRecord()
                .setBrokerId(id)
                .setBrokerEpoch(epoch)
                .setIncarnationId(Uuid.randomUuid())
                .setFenced(false);
    }

    static RemoveTopicRecord noTopic(TopicIdPartition partition) {
        return new RemoveTopicRecord().setTopicId(partition.topicId());
    }

    static ConfigRecord setting(TopicIdPartition partition, String key, String value) {
        return new ConfigRecord()
                .setResourceType(ConfigResource.Type.TOPIC.id())
                .setResourceName(partition.topic())
                .setName(key)
                .setValue(value);
    }

    /** A partition whose leader is the first member of the ISR. */
    static PartitionRecord partition(TopicIdPartition partition, List<Integer> replicas, List<Integer> isr) {
        return new PartitionRecord()
                .setTopicId(partition.topicId())
                .setPartitionId(partition.partition())
                .setReplicas(replicas)
                .setIsr(isr)
                .setDirectories(replicas.stream().map(id -> Uuid.ZERO_UUID).toList())
                .setLeader(isr.get(0))
                .setLeaderEpoch(5)
                .setPartitionEpoch(7);
    }

    static PartitionChangeRecord change(TopicIdPartition partition) {
        return new PartitionChangeRecord().setTopicId(partition.topicId()).setPartitionId(partition.partition());
    }
}
