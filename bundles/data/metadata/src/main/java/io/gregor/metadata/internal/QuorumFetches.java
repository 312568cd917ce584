package io.gregor.metadata.internal;

import java.util.Optional;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.raft.NetworkChannel;
import org.apache.kafka.raft.RaftRequest;
import org.apache.kafka.raft.RaftResponse;
import org.apache.kafka.raft.RaftUtil;
import org.apache.kafka.server.common.OffsetAndEpoch;

/**
 * Builds fetches of at most one batch of the metadata log. They have no replica id, so a leader answers at once and
 * does not count them as progress of this node. Immutable.
 */
record QuorumFetches(NetworkChannel channel, String clusterId) {
    static final OffsetAndEpoch START = new OffsetAndEpoch(0, 0);

    /** The rack of an {@link #objection}. Raft ignores that field. */
    private static final String OF_ANOTHER_QUORUM = "another quorum";

    RaftRequest.Outbound to(Node server, int leaderEpoch, OffsetAndEpoch position) {
        FetchRequestData fetch = RaftUtil.singletonFetchRequest(
                        Topic.CLUSTER_METADATA_TOPIC_PARTITION,
                        Uuid.METADATA_TOPIC_ID,
                        partition -> partition
                                .setCurrentLeaderEpoch(leaderEpoch)
                                .setFetchOffset(position.offset())
                                .setLastFetchedEpoch(position.epoch()))
                .setClusterId(clusterId)
                .setMaxWaitMs(0)
                .setMaxBytes(1);
        return new RaftRequest.Outbound(channel.newCorrelationId(), fetch, server, Time.SYSTEM.milliseconds());
    }

    /** Tells a leader that this node has metadata which the leader lacks. Nothing else would show that in the leader's status. */
    RaftRequest.Outbound objection(Node leader) {
        RaftRequest.Outbound request = to(leader, 0, START);
        ((FetchRequestData) request.data()).setRackId(OF_ANOTHER_QUORUM);
        return request;
    }

    static boolean isObjection(FetchRequestData fetch) {
        return fetch.rackId().equals(OF_ANOTHER_QUORUM);
    }

    /** The metadata log's part of a response; nothing if the request failed as a whole. */
    static Optional<FetchResponseData.PartitionData> partition(RaftResponse.Inbound response) {
        return response.data() instanceof FetchResponseData fetch && fetch.errorCode() == Errors.NONE.code()
                ? fetch.responses().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .findFirst()
                : Optional.empty();
    }

    static boolean isOfOtherCluster(RaftResponse.Inbound response) {
        return response.data() instanceof FetchResponseData fetch
                && fetch.errorCode() == Errors.INCONSISTENT_CLUSTER_ID.code();
    }
}
