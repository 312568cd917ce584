package io.gregor.contracts;

import io.gregor.api.cluster.ClusterAdmin;
import io.gregor.api.cluster.ClusterMetadata;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;

/** Looks up where the committed records of a topic begin or end. Immutable. */
final class TopicOffsets {
    private TopicOffsets() {}

    static Map<TopicPartition, Long> of(ClusterAdmin cluster, ClusterMetadata.Topic topic, OffsetSpec which)
            throws InterruptedException, ExecutionException {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        cluster.admin()
                .listOffsets(
                        topic.partitions().stream()
                                .collect(Collectors.toMap(
                                        one -> new TopicPartition(topic.name(), one.index()), one -> which)),
                        new ListOffsetsOptions(IsolationLevel.READ_COMMITTED))
                .all()
                .get()
                .forEach((partition, found) -> offsets.put(partition, found.offset()));
        return offsets;
    }
}
