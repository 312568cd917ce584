package io.gregor.metadata.internal;

import io.gregor.internal.storage.StorageFaultException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.VoteRequestData;
import org.apache.kafka.common.message.VoteResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.raft.Endpoints;
import org.apache.kafka.raft.NetworkChannel;
import org.apache.kafka.raft.RaftResponse;
import org.apache.kafka.raft.RaftUtil;

/**
 * Asks the bootstrap servers that are no voters whether they have a quorum of their own. A leader fetches from no other
 * node, so it would never notice. Owned by the Raft thread, and by the thread that starts it; any thread may call {@link #withLaterLeader}.
 */
final class RivalSearch {
    private static final long FIRST_PAUSE_MS = 1_000;
    private static final long LONGEST_PAUSE_MS = 600_000;

    /** Far below the ids that Raft gives to bootstrap servers, since the id selects the connection. */
    private static final int FIRST_ID = -1_000_000;

    private final NetworkChannel channel;
    private final QuorumFetches fetches;
    private final OwnQuorum quorum;
    private long pauseMs = FIRST_PAUSE_MS;
    private long nextMs = Long.MIN_VALUE;

    /** The channel has a {@link LeaderCheck}, which judges and reports the leaders that answer. */
    RivalSearch(NetworkChannel channel, OwnQuorum quorum) {
        this.channel = channel;
        this.fetches = new QuorumFetches(channel, quorum.clusterId());
        this.quorum = quorum;
    }

    /**
     * For an only voter with an empty log, before it leads for the first time. Any leader that a server knows is then one
     * of another quorum. Blocks for a fetch timeout at most.
     *
     * @throws StorageFaultException if there is such a quorum
     */
    void requireNone(Path metadataDirectory) {
        List<Node> servers =
                servers().stream().filter(server -> !isThisNode(server)).toList();
        List<CompletableFuture<Boolean>> answers = servers.stream()
                .map(server -> channel.send(fetches.to(server, 0, QuorumFetches.START))
                        .toCompletableFuture()
                        .thenApply(response -> QuorumFetches.isOfOtherCluster(response)
                                || QuorumFetches.partition(response)
                                        .filter(partition ->
                                                partition.currentLeader().leaderId() >= 0)
                                        .isPresent())
                        .completeOnTimeout(false, quorum.fetchTimeoutMs(), TimeUnit.MILLISECONDS))
                .toList();
        for (int i = 0; i < servers.size(); i++) {
            if (answers.get(i).join()) {
                throw new StorageFaultException("this node was formatted as the only voter of a new quorum"
                        + " (--standalone), but " + OwnQuorum.address(servers.get(i))
                        + " in controller.quorum.bootstrap.servers belongs to another quorum: to join that one, format"
                        + " this node again with its cluster id and --no-initial-controllers, after deleting"
                        + " meta.properties and __cluster_metadata-0 (which has no records yet) in " + metadataDirectory
                        + "; for a separate cluster, correct the list");
            }
        }
    }

    /** For the leader. Asks at growing intervals: a rival that starts later finds this quorum by itself. */
    void maybeAsk(int epoch, long nowMs) {
        if (nowMs < nextMs) {
            return;
        }
        nextMs = nowMs + pauseMs;
        pauseMs = Math.min(2 * pauseMs, LONGEST_PAUSE_MS);
        for (Node server : servers()) {
            channel.send(fetches.to(server, epoch, QuorumFetches.START)).thenAccept(response -> {
                if (QuorumFetches.isOfOtherCluster(response)) {
                    quorum.metOtherCluster(server);
                }
            });
        }
    }

    /**
     * For a voter whose request for a vote has failed. Raft lets a voter without a leader call only the stored voters, so that voter would never
     * find a quorum that was recovered at other addresses. If a server knows a later leader, the result names that leader in place of the failure.
     */
    CompletionStage<RaftResponse.Inbound> withLaterLeader(VoteRequestData vote, RaftResponse.Inbound failure) {
        List<Node> servers = servers();
        if (servers.isEmpty()) {
            return CompletableFuture.completedFuture(failure);
        }
        int epoch = vote.topics().getFirst().partitions().getFirst().replicaEpoch();
        Node server = servers.get(ThreadLocalRandom.current().nextInt(servers.size()));
        return channel.send(fetches.to(server, epoch, QuorumFetches.START))
                .thenApply(response -> QuorumFetches.partition(response)
                        .map(FetchResponseData.PartitionData::currentLeader)
                        .filter(leader -> leader.leaderEpoch() > epoch)
                        .flatMap(leader -> Optional.ofNullable(((FetchResponseData) response.data())
                                        .nodeEndpoints()
                                        .find(leader.leaderId()))
                                .map(address -> naming(address, leader.leaderEpoch())))
                        .map(named -> new RaftResponse.Inbound(failure.correlationId(), named, failure.source()))
                        .orElse(failure));
    }

    private VoteResponseData naming(FetchResponseData.NodeEndpoint leader, int epoch) {
        return RaftUtil.singletonVoteResponse(
                channel.listenerName(),
                ApiKeys.VOTE.latestVersion(),
                Errors.NONE,
                Topic.CLUSTER_METADATA_TOPIC_PARTITION,
                Errors.FENCED_LEADER_EPOCH,
                epoch,
                leader.nodeId(),
                false,
                Endpoints.fromInetSocketAddresses(Map.of(
                        channel.listenerName(), InetSocketAddress.createUnresolved(leader.host(), leader.port()))));
    }

    private List<Node> servers() {
        List<InetSocketAddress> all = quorum.bootstrapServers();
        List<Node> others = new ArrayList<>();
        for (int i = 0; i < all.size(); i++) {
            Node server = new Node(
                    FIRST_ID - i, all.get(i).getHostString(), all.get(i).getPort());
            if (!isVoter(server)) {
                others.add(server);
            }
        }
        return others;
    }

    /** This node under another name would answer only after its start. */
    private boolean isThisNode(Node server) {
        try {
            InetAddress host = InetAddress.getByName(server.host());
            return (host.isLoopbackAddress() || NetworkInterface.getByInetAddress(host) != null)
                    && addressesOfVoters().anyMatch(own -> own.getPort() == server.port());
        } catch (IOException unknown) {
            return false;
        }
    }

    private Stream<InetSocketAddress> addressesOfVoters() {
        return quorum.voters().voterNodes().stream()
                .flatMap(voter -> voter.listeners().address(channel.listenerName()).stream());
    }

    private boolean isVoter(Node server) {
        return addressesOfVoters()
                .anyMatch(address -> address.getPort() == server.port()
                        && address.getHostString().equalsIgnoreCase(server.host()));
    }
}
