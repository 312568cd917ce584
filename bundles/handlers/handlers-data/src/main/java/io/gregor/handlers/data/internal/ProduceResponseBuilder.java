package io.gregor.handlers.data.internal;

import io.gregor.internal.replication.Replicas.KnownLeader;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.BatchIndexAndErrorMessage;
import org.apache.kafka.common.message.ProduceResponseData.LeaderIdAndEpoch;
import org.apache.kafka.common.message.ProduceResponseData.NodeEndpoint;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.requests.ProduceResponse;
import org.apache.kafka.common.requests.ProduceResponse.PartitionResponse;
import org.apache.kafka.common.requests.ProduceResponse.RecordError;

/**
 * Builds one Produce response, with an entry per partition in request order. The entry of a refused partition is filled
 * immediately, the others after the append. Owned by one thread at a time.
 */
public final class ProduceResponseBuilder {
    private final short version;
    private final LeaderEndpoints leaders;
    private final ProduceResponseData data = new ProduceResponseData();
    private final List<PartitionProduceResponse> awaited = new ArrayList<>();
    private boolean hasErrors;

    public ProduceResponseBuilder(short version, LeaderEndpoints leaders) {
        this.version = version;
        this.leaders = leaders;
    }

    /** Adds a topic. The caller then adds its partitions. */
    public TopicProduceResponse topic(String name, Uuid id) {
        TopicProduceResponse topic = new TopicProduceResponse().setName(name).setTopicId(id);
        data.responses().add(topic);
        return topic;
    }

    /** Refuses a partition. */
    public void refuse(TopicProduceResponse topic, int partition, Errors error, String message) {
        hasErrors = true;
        topic.partitionResponses()
                .add(entry(partition)
                        .setErrorCode(error.code())
                        .setErrorMessage(message.isEmpty() ? null : message)
                        .setBaseOffset(ProduceResponse.INVALID_OFFSET));
    }

    /** Reserves the entry of a partition whose append result comes later. */
    public void await(TopicProduceResponse topic, int partition) {
        PartitionProduceResponse entry = entry(partition);
        topic.partitionResponses().add(entry);
        awaited.add(entry);
    }

    /** Moves a partition to the start of the response. */
    public void putFirst(TopicPartition partition) {
        data.responses().sort(Comparator.comparing(topic -> !topic.name().equals(partition.topic())));
        data.responses()
                .iterator()
                .next()
                .partitionResponses()
                .sort(Comparator.comparing(entry -> entry.index() != partition.partition()));
    }

    private static PartitionProduceResponse entry(int partition) {
        return new PartitionProduceResponse()
                .setIndex(partition)
                .setLogAppendTimeMs(RecordBatch.NO_TIMESTAMP)
                .setLogStartOffset(ProduceResponse.INVALID_OFFSET);
    }

    /**
     * Fills the reserved entries.
     *
     * @param topics the partitions, in the order of {@link #await}
     * @param results their append results, in the same order
     */
    public void fill(List<TopicPartition> topics, List<PartitionResponse> results) {
        for (int i = 0; i < results.size(); i++) {
            PartitionResponse result = results.get(i);
            PartitionProduceResponse entry = awaited.get(i)
                    .setErrorCode(result.error.code())
                    .setBaseOffset(result.baseOffset)
                    .setLogAppendTimeMs(result.logAppendTime)
                    .setLogStartOffset(result.logStartOffset)
                    .setErrorMessage(result.errorMessage);
            for (RecordError error : result.recordErrors) {
                entry.recordErrors()
                        .add(new BatchIndexAndErrorMessage()
                                .setBatchIndex(error.batchIndex)
                                .setBatchIndexErrorMessage(error.message));
            }
            if (result.error != Errors.NONE) {
                hasErrors = true;
                if (version >= 10 && result.error == Errors.NOT_LEADER_OR_FOLLOWER) {
                    setCurrentLeader(entry, topics.get(i));
                }
            }
        }
    }

    private void setCurrentLeader(PartitionProduceResponse entry, TopicPartition partition) {
        KnownLeader leader = leaders.of(partition);
        entry.setCurrentLeader(
                new LeaderIdAndEpoch().setLeaderId(leader.leaderId()).setLeaderEpoch(leader.leaderEpoch()));
    }

    /** Whether any partition has an error. */
    public boolean hasErrors() {
        return hasErrors;
    }

    /** Builds the response. */
    public ProduceResponse response() {
        if (hasErrors) {
            for (Node node : leaders.nodes()) {
                data.nodeEndpoints()
                        .add(new NodeEndpoint()
                                .setNodeId(node.id())
                                .setHost(node.host())
                                .setPort(node.port())
                                .setRack(node.rack()));
            }
        }
        return new ProduceResponse(data);
    }
}
