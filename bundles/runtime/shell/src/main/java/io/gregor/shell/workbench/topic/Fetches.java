package io.gregor.shell.workbench.topic;

import io.gregor.shared.fetch.FetchForUser;
import io.gregor.shell.internal.brokers.BrokerCalls;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.image.TopicImage;
import org.jspecify.annotations.Nullable;

/**
 * Fetches from the leaders of a topic as a consumer without a group. Owned by the thread that runs the command.
 *
 * @param reader the user whose view the leaders' record filters give; null for the broker's principal
 */
record Fetches(
        BrokerCalls calls, TopicImage topic, @Nullable RequestContext reader) {
    /** Returns at least one batch, if there is one. The caller checks the partition's error code. */
    FetchResponseData.PartitionData ask(int partition, long offset, int maxBytes, IsolationLevel isolation) {
        return ask(FetchRequest.CONSUMER_REPLICA_ID, partition, offset, maxBytes, isolation);
    }

    /** Returns the batches from an offset on as they are stored. The debugging id passes no record filter. */
    MemoryRecords stored(int partition, long offset, int maxBytes) {
        return records(
                ask(FetchRequest.DEBUGGING_CONSUMER_ID, partition, offset, maxBytes, IsolationLevel.READ_UNCOMMITTED));
    }

    private FetchResponseData.PartitionData ask(
            int replicaId, int partition, long offset, int maxBytes, IsolationLevel isolation) {
        FetchRequest.PartitionData wanted = new FetchRequest.PartitionData(
                topic.id(), offset, FetchRequest.INVALID_LOG_START_OFFSET, maxBytes, Optional.empty());
        FetchRequest.Builder request = new FetchRequest.Builder(
                        ApiKeys.FETCH.oldestVersion(),
                        ApiKeys.FETCH.latestVersion(false),
                        replicaId,
                        -1,
                        0,
                        0,
                        Map.of(new TopicPartition(topic.name(), partition), wanted))
                .isolationLevel(isolation);
        FetchResponseData response = calls.call(
                        Topics.leader(topic, partition),
                        FetchForUser.of(reader, request),
                        FetchResponse.class,
                        BrokerCalls.READ_TIMEOUT_MS)
                .data();
        BrokerCalls.require(response.errorCode(), null, failed(partition));
        if (response.responses().isEmpty()) {
            throw new IllegalArgumentException(
                    failed(partition) + ": a quota throttles this broker's principal, see quota:list");
        }
        return response.responses().get(0).partitions().get(0);
    }

    /** Throws if the leader has sent an error instead. */
    MemoryRecords records(FetchResponseData.PartitionData data) {
        BrokerCalls.require(data.errorCode(), null, failed(data.partitionIndex()));
        return (MemoryRecords) FetchResponse.recordsOrFail(data);
    }

    private String failed(int partition) {
        return "partition=" + topic.name() + "-" + partition + " cannot be read";
    }
}
