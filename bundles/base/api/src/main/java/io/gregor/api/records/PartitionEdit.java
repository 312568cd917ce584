package io.gregor.api.records;

import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.record.internal.BaseRecords;

/** Changes the records of single partitions; used by {@link EditedProduce}. */
@FunctionalInterface
public interface PartitionEdit {
    /**
     * Edits the records of one partition. Runs on the thread that calls {@link EditedProduce}.
     *
     * @param topic the topic; do not modify it. In a filter it has its name in every version. A handler resolves the
     *     id of version 13 and later (KIP-516) with {@link io.gregor.api.TopicNames}
     * @param partition the partition index, as the client sent it
     * @param records the records of the partition
     * @return the replacement, usually from {@link EditedRecords}; or {@code records} itself for no change
     */
    BaseRecords edit(TopicProduceData topic, int partition, BaseRecords records);
}
