package io.gregor.metadata.internal;

import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.NodeIdentity;
import io.gregor.internal.node.Role;
import io.gregor.metadata.internal.mistake.RivalLeader;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.BeginQuorumEpochRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.VoteRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.raft.QuorumConfig;
import org.apache.kafka.raft.ReplicaKey;
import org.apache.kafka.raft.VoterSet;
import org.jspecify.annotations.Nullable;

/** Knows this node's quorum, and reports each node of another quorum that it meets, once. Shared: any thread. */
final class OwnQuorum {
    private static final String WAY_OUT = "stop the controllers that were formatted by mistake (with --standalone, or"
            + " on an empty disk), then give them their old disks or let them join the other quorum, which loses what"
            + " was created through them; if most controllers have lost their disks, run gregor recover on a survivor;"
            + " see docs/operate/controllers.md and lost-quorum.md";

    /** A node meets the other quorum with each fetch, so a line ends this long after its cause. */
    private static final long SHOWN_MS = 15_000;

    private final NodeConfig config;
    private final NodeIdentity identity;
    private final QuorumConfig settings;
    private final List<InetSocketAddress> bootstrapServers;
    private final Supplier<VoterSet> voters;
    private final Reports reports;
    private final Set<String> reported = ConcurrentHashMap.newKeySet();

    private volatile @Nullable Meeting lastMeeting;

    /** What the node has last found of another quorum. */
    private record Meeting(String subject, String line, long timeMs) {}

    /** Where the lines for the operator go: one that the node survives, and one that ends it. */
    record Reports(Consumer<String> error, Consumer<String> fatal) {}

    OwnQuorum(NodeConfig config, NodeIdentity identity, Supplier<VoterSet> voters, Reports reports) {
        this.config = config;
        this.identity = identity;
        this.settings = new QuorumConfig(config.values());
        this.bootstrapServers = QuorumConfig.parseBootstrapServers(settings.bootstrapServers());
        this.voters = voters;
        this.reports = reports;
    }

    String clusterId() {
        return identity.clusterId();
    }

    int fetchTimeoutMs() {
        return settings.fetchTimeoutMs();
    }

    List<InetSocketAddress> bootstrapServers() {
        return bootstrapServers;
    }

    VoterSet voters() {
        return voters.get();
    }

    boolean isOnlyVoter() {
        return voters().isOnlyVoter(ReplicaKey.of(config.nodeId(), identity.metadataDirectoryId()));
    }

    /** Whether this node knows of no controller but that other one. */
    private boolean isOnlyController(int id) {
        Set<Integer> ids = voters().voterIds();
        return id != config.nodeId()
                && bootstrapServers.size() <= 1
                && Set.of(id).containsAll(ids);
    }

    void metOwn(Node server) {
        reported.remove(address(server));
        Meeting last = lastMeeting;
        if (last != null && last.subject().equals(address(server))) {
            lastMeeting = null;
        }
    }

    /** Returns the line about another quorum that this node has met lately. */
    Optional<String> other() {
        return Optional.ofNullable(lastMeeting)
                .filter(last -> Time.SYSTEM.hiResClockMs() - last.timeMs() < SHOWN_MS)
                .map(Meeting::line);
    }

    /** A controller ends, because it could form the previous quorum again with the other controllers that have returned. */
    void metRecovered(Node server, int leaderId, long changeOffset) {
        met(
                address(server),
                config.roles().contains(Role.CONTROLLER) ? reports.fatal() : reports.error(),
                "controller=" + leaderId + " at " + address(server) + " leads a quorum that was recovered from an older"
                        + " copy of the metadata, which lacks this node's changes from offset=" + changeOffset
                        + " on, so this node does not join: stop all controllers, and run gregor recover --from on that controller"
                        + " with a copy of " + folder()
                        + "; to lose those changes, stop this node, and move that folder"
                        + " out of its directory");
    }

    void metRival(RivalLeader rival) {
        met(
                "rival",
                reports.error(),
                "controller=" + rival.id() + " has been elected by another quorum with cluster.id=" + clusterId()
                        + " in epoch=" + rival.epoch() + ", for which this node knows another leader: " + WAY_OUT);
    }

    /** Ends a leader that has been called by a node of a recovered quorum. */
    void superseded() {
        met(
                "superseded",
                reports.fatal(),
                "this controller leads a quorum that gregor recover has replaced, and no node of the recovered quorum"
                        + " follows it: write the recovered controllers into "
                        + QuorumConfig.QUORUM_BOOTSTRAP_SERVERS_CONFIG + ", move " + folder()
                        + " out of its directory, and start this node again");
    }

    private Path folder() {
        return config.metadataLogDir().resolve(Topic.CLUSTER_METADATA_TOPIC_PARTITION.toString());
    }

    private void met(String subject, Consumer<String> report, String line) {
        lastMeeting = new Meeting(subject, line, Time.SYSTEM.hiResClockMs());
        once(subject, report, line);
    }

    /** Ends the node only if no controller of its own quorum is left: one mistake must not stop a sound cluster. */
    void metForeign(Node server, int leaderId, long highWatermark) {
        String fact = "controller=" + leaderId + " at " + address(server) + " leads another quorum with cluster.id="
                + clusterId() + ": it lacks metadata that this node has as committed (offset=" + highWatermark + ")";
        if (isOnlyController(leaderId)) {
            met(
                    address(server),
                    reports.fatal(),
                    fact + ", so it was formatted anew or restored from an old copy; nothing was cut: give that"
                            + " controller its disk back, or run gregor recover --from there with a copy of this"
                            + " node's metadata log (docs/operate/lost-quorum.md);"
                            + " to follow it and lose this node's topics, users and ACLs, move "
                            + folder()
                            + " out of the log directory");
        } else {
            met(address(server), reports.error(), fact + ", and this node does not follow it: " + WAY_OUT);
        }
    }

    void metOtherCluster(Node server) {
        once(
                address(server),
                reports.error(),
                "controller.quorum.bootstrap.servers has " + address(server) + ", which belongs to another quorum"
                        + " with another cluster id than cluster.id=" + clusterId() + ": correct the list, or "
                        + WAY_OUT);
    }

    /**
     * Whether Raft may see this request. An only voter must not answer the elections of a quorum that had a voter at its
     * address: it would follow that quorum's leader, or depose it with a higher epoch.
     */
    boolean admits(ApiMessage request) {
        if (request instanceof FetchRequestData fetch) {
            if (isOfThisCluster(fetch.clusterId()) && QuorumFetches.isObjection(fetch)) {
                met(
                        "caller",
                        reports.error(),
                        "a node of another quorum with cluster.id=" + clusterId() + " has metadata that this quorum"
                                + " lacks, and does not follow it; gregor status on that node says why; if these"
                                + " controllers were formatted anew, stop them, and run gregor recover on the newest copy");
            }
        } else if (request instanceof VoteRequestData vote && isOfThisCluster(vote.clusterId())) {
            return admits(vote.topics().stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .map(partition -> new Call(partition.replicaId(), vote.voterId(), partition.voterDirectoryId()))
                    .findFirst());
        } else if (request instanceof BeginQuorumEpochRequestData begin && isOfThisCluster(begin.clusterId())) {
            return admits(begin.topics().stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .map(partition -> new Call(partition.leaderId(), begin.voterId(), partition.voterDirectoryId()))
                    .findFirst());
        }
        return true;
    }

    /** Who calls, and which id and directory it expects the voter to have. */
    private record Call(int controllerId, int voterId, Uuid voterDirectoryId) {}

    private boolean admits(Optional<Call> call) {
        if (call.isEmpty() || call.get().voterDirectoryId().equals(identity.metadataDirectoryId()) || !isOnlyVoter()) {
            call.ifPresent(this::checkVoterId);
            return true;
        }
        met(
                "election",
                reports.error(),
                "controller=" + call.get().controllerId() + " of another quorum with cluster.id=" + clusterId()
                        + " takes this node for one of its voters, but this node is the only voter of its own: "
                        + WAY_OUT);
        return false;
    }

    /** Only for static voters, which have no directory id. This node's own file has had its warning. */
    private void checkVoterId(Call call) {
        if (call.voterId() >= 0
                && call.voterId() != config.nodeId()
                && call.controllerId() != config.nodeId()
                && call.voterDirectoryId().equals(Uuid.ZERO_UUID)) {
            once(
                    "voter id",
                    reports.error(),
                    "controller=" + call.controllerId() + " calls voter=" + call.voterId() + " and reaches node.id="
                            + config.nodeId() + ": in its controller.quorum.voters, give each voter the host and port"
                            + " of its own controller listener");
        }
    }

    /** Raft refuses a request of another cluster, but only the sender would log that. */
    private boolean isOfThisCluster(@Nullable String clusterId) {
        boolean isOwn = clusterId().equals(clusterId);
        if (!isOwn && clusterId != null) {
            once(
                    "cluster",
                    reports.error(),
                    "a node of another quorum takes this node for its controller: it has cluster.id=" + clusterId
                            + " and this node has cluster.id=" + clusterId() + "; correct that node's settings, or"
                            + " format it with this id if it is new; if this node was installed anew, stop it and"
                            + " give it its old disk; see docs/operate/controllers.md");
        }
        return isOwn;
    }

    private void once(String subject, Consumer<String> report, String line) {
        if (reported.add(subject)) {
            report.accept(line);
        }
    }

    static String address(Node server) {
        return server.host() + ":" + server.port();
    }
}
