package io.gregor.metadata.internal;

import io.gregor.metadata.internal.mistake.OwnVote;
import io.gregor.metadata.internal.mistake.WrongServers;
import io.gregor.metadata.internal.mistake.WrongServers.Kind;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.IntSupplier;
import org.apache.kafka.clients.NodeApiVersions;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.BeginQuorumEpochResponseData;
import org.apache.kafka.common.message.EndQuorumEpochResponseData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.VoteResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.raft.NetworkChannel;
import org.apache.kafka.raft.RaftRequest;
import org.apache.kafka.raft.RaftResponse;
import org.apache.kafka.raft.RaftUtil;

/**
 * Finds the servers that Raft cannot work with: a controller of another cluster, a broker's listener, and a leader with
 * this node's id. Raft would log each of their responses, or fail on it. They look to Raft like servers that are down.
 * Shared: any thread.
 */
final class ServerCheck extends ChannelInFront {
    private final Function<Node, Optional<NodeApiVersions>> versions;
    private final QuorumFetches fetches;
    private final Self self;

    /**
     * The node ids whose connection leads to a wrong server. A request for a substitute with the same id takes that
     * connection too, so only the first address is at fault.
     */
    private final Set<Integer> blamed = ConcurrentHashMap.newKeySet();

    /** That of the previous response. An only voter commits at once, so its current one is ahead of each fetch. */
    private volatile long highWatermark = Long.MAX_VALUE;

    /** This node, with its current epoch in the quorum, and what keeps the findings. */
    record Self(int id, String clusterId, IntSupplier epoch, WrongServers servers, OwnVote vote) {}

    /** The function gives the API versions of a server while it is connected. */
    ServerCheck(NetworkChannel channel, Function<Node, Optional<NodeApiVersions>> versions, Self self) {
        super(channel);
        this.versions = versions;
        this.fetches = new QuorumFetches(channel, self.clusterId());
        this.self = self;
    }

    @Override
    public CompletionStage<RaftResponse.Inbound> send(RaftRequest.Outbound request) {
        Node server = request.destination();
        if (server == null) {
            return channel.send(request);
        }
        if (blamed.contains(server.id()) && isBrokerListener(server)) {
            return CompletableFuture.completedFuture(unavailable(request));
        }
        return channel.send(request)
                .thenApply(response -> isPassed(request, response) ? response : unavailable(request));
    }

    private boolean isPassed(RaftRequest.Outbound request, RaftResponse.Inbound response) {
        Node server = request.destination();
        Optional<Errors> error = errorOf(response.data());
        boolean isBroker = isBrokerListener(server);
        if (isBroker || error.equals(Optional.of(Errors.INCONSISTENT_CLUSTER_ID))) {
            if (blamed.add(server.id())) {
                self.servers().found(server, isBroker ? Kind.BROKER_LISTENER : Kind.OTHER_CLUSTER);
            }
            return false;
        }
        blamed.remove(server.id());
        if (error.equals(Optional.of(Errors.NONE))) {
            self.servers().foundController(server);
        }
        return QuorumFetches.partition(response)
                .map(partition -> isPassed((FetchRequestData) request.data(), response, partition))
                .orElse(true);
    }

    private boolean isPassed(
            FetchRequestData fetch, RaftResponse.Inbound response, FetchResponseData.PartitionData partition) {
        FetchResponseData.LeaderIdAndEpoch leader = partition.currentLeader();
        if (leader.leaderId() == self.id()
                && leader.leaderEpoch() > self.epoch().getAsInt()) {
            askTwin(response, leader.leaderEpoch());
            return false;
        }
        if (partition.errorCode() == Errors.UNKNOWN_LEADER_EPOCH.code() && leader.leaderId() >= 0) {
            self.servers().foundLowerEpoch(response.source());
        }
        if (partition.errorCode() == Errors.NONE.code()) {
            self.servers().joined();
            long offset = fetch.topics().get(0).partitions().get(0).fetchOffset();
            boolean isSameLog = partition.divergingEpoch().epoch() < 0
                    && partition.snapshotId().epoch() < 0;
            if (isSameLog && partition.highWatermark() > 0) {
                if (offset >= Math.min(highWatermark, partition.highWatermark())) {
                    self.vote().caughtUp(response.source());
                    self.servers().caughtUp(leader.leaderId(), response.source());
                }
                highWatermark = partition.highWatermark();
            }
        }
        return true;
    }

    /** Followers still name a leader that has just lost its disk. Only one that responds as the leader is a twin. */
    private void askTwin(RaftResponse.Inbound response, int epoch) {
        FetchResponseData.NodeEndpoint named =
                ((FetchResponseData) response.data()).nodeEndpoints().find(self.id());
        Node leader = named == null ? response.source() : new Node(self.id(), named.host(), named.port());
        channel.send(fetches.to(leader, epoch, QuorumFetches.START))
                .thenAccept(answer -> QuorumFetches.partition(answer)
                        .filter(partition -> partition.errorCode() == Errors.NONE.code()
                                && partition.currentLeader().leaderId() == self.id()
                                && epoch > self.epoch().getAsInt())
                        .ifPresent(leads -> self.servers().foundTwin(leader)));
    }

    private boolean isBrokerListener(Node server) {
        return versions.apply(server)
                .filter(known -> known.apiVersion(ApiKeys.PRODUCE) != null && known.apiVersion(ApiKeys.VOTE) == null)
                .isPresent();
    }

    /** The error of a whole response to one of the requests that Raft sends to any voter. */
    private static Optional<Errors> errorOf(ApiMessage response) {
        return switch (response) {
            case FetchResponseData fetch -> Optional.of(Errors.forCode(fetch.errorCode()));
            case VoteResponseData vote -> Optional.of(Errors.forCode(vote.errorCode()));
            case BeginQuorumEpochResponseData begin -> Optional.of(Errors.forCode(begin.errorCode()));
            case EndQuorumEpochResponseData end -> Optional.of(Errors.forCode(end.errorCode()));
            default -> Optional.empty();
        };
    }

    private static RaftResponse.Inbound unavailable(RaftRequest.Outbound request) {
        return new RaftResponse.Inbound(
                request.correlationId(),
                RaftUtil.errorResponse(ApiKeys.forId(request.data().apiKey()), Errors.BROKER_NOT_AVAILABLE),
                request.destination());
    }
}
