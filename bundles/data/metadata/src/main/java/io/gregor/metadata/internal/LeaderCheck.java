package io.gregor.metadata.internal;

import io.gregor.shared.metadata.Recovery;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.raft.NetworkChannel;
import org.apache.kafka.raft.RaftLog;
import org.apache.kafka.raft.RaftRequest;
import org.apache.kafka.raft.RaftResponse;
import org.apache.kafka.raft.RaftUtil;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes a leader's Fetch responses to Raft only after that leader has shown this node's last {@link CommittedBatch}.
 * Raft itself trusts any leader with the right cluster id, and would cut its log for it or append to it. A leader of
 * another quorum looks to Raft like a server that is down. The check is one more fetch, after each change of leader and
 * each failed fetch. Shared: any thread.
 */
final class LeaderCheck extends ChannelInFront {
    /** A deposed leader resigns after 1.5 fetch timeouts. One that leads in an old epoch for this long is not deposed. */
    static final int DEPOSED_FETCH_TIMEOUTS = 5;

    private static final Logger LOGGER = LoggerFactory.getLogger(LeaderCheck.class);

    private final QuorumFetches fetches;
    private final RaftLog log;
    private final OwnQuorum quorum;
    private final Time time;
    private final Map<Node, Suspect> suspects = new ConcurrentHashMap<>();
    private volatile @Nullable Leader proven;

    private record Leader(Node server, int id, int epoch) {}

    /** A leader of an old epoch that lacks the committed batch, and when it was first seen. */
    private record Suspect(Leader leader, long sinceMs) {}

    /** What this node knew when it sent a fetch. */
    private record Known(int epoch, long highWatermark) {}

    private enum Verdict {
        OWN,
        FOREIGN,
        UNKNOWN
    }

    LeaderCheck(NetworkChannel channel, RaftLog log, OwnQuorum quorum, Time time) {
        super(channel);
        this.fetches = new QuorumFetches(channel, quorum.clusterId());
        this.log = log;
        this.quorum = quorum;
        this.time = time;
    }

    @Override
    public CompletionStage<RaftResponse.Inbound> send(RaftRequest.Outbound request) {
        if (!(request.data() instanceof FetchRequestData fetch)) {
            return channel.send(request);
        }
        Known known = new Known(
                fetch.topics().get(0).partitions().get(0).currentLeaderEpoch(),
                log.highWatermark().offset());
        return channel.send(request).thenCompose(response -> checked(response, known));
    }

    private CompletionStage<RaftResponse.Inbound> checked(RaftResponse.Inbound response, Known known) {
        FetchResponseData.PartitionData partition =
                QuorumFetches.partition(response).orElse(null);
        if (partition == null || partition.errorCode() == Errors.NOT_LEADER_OR_FOLLOWER.code()) {
            proven = null; // the next response from this address may be that of another process
            return CompletableFuture.completedFuture(response);
        }
        Leader leader = new Leader(
                response.source(),
                partition.currentLeader().leaderId(),
                partition.currentLeader().leaderEpoch());
        boolean changesLog = partition.errorCode() == Errors.NONE.code();
        if (leader.equals(proven) || (leader.id() < 0 && !changesLog)) {
            return CompletableFuture.completedFuture(response);
        }
        return CompletableFuture.completedFuture(leader)
                .thenCompose(_ -> ask(leader, known))
                .exceptionally(fault -> {
                    LOGGER.debug("leader cannot be checked: leader={}", leader, fault);
                    return Verdict.UNKNOWN;
                })
                .thenApply(verdict -> {
                    if (verdict == Verdict.OWN && known.highWatermark() > 0) {
                        proven = leader;
                    } else if (verdict == Verdict.FOREIGN) {
                        var _ = channel.send(fetches.objection(leader.server()));
                    }
                    return verdict == Verdict.OWN || (verdict == Verdict.UNKNOWN && !changesLog)
                            ? response
                            : unavailable(response);
                });
    }

    private CompletionStage<Verdict> ask(Leader leader, Known known) {
        Optional<CommittedBatch> committed = CommittedBatch.below(log, known.highWatermark());
        if (committed.isEmpty()) {
            return CompletableFuture.completedFuture(Verdict.OWN);
        }
        CommittedBatch batch = committed.get();
        // A leader takes no position of a later epoch than its own. Its response then only shows that it leads.
        boolean isLater = batch.epoch() > leader.epoch();
        OffsetAndEpoch position = isLater ? QuorumFetches.START : new OffsetAndEpoch(batch.offset(), batch.epoch());
        return channel.send(fetches.to(leader.server(), leader.epoch(), position))
                .thenApply(response -> QuorumFetches.partition(response)
                        .filter(partition -> partition.errorCode() == Errors.NONE.code())
                        .map(partition -> {
                            if (Recovery.count(partition.logStartOffset()) > Recovery.count(batch.offset())) {
                                return ofRecovered(leader, partition.logStartOffset());
                            }
                            if (!isLater && !batch.isMissingIn(partition)) {
                                return has(leader);
                            }
                            return !isLater && isOtherRecovery(partition.logStartOffset(), batch)
                                    ? ofOtherRecovery(leader, partition.logStartOffset())
                                    : lacks(leader, known);
                        })
                        .orElse(Verdict.UNKNOWN));
    }

    /** The snapshot of a recovered quorum would replace this node's log, which may be the only copy of the last changes. */
    private Verdict ofRecovered(Leader leader, long recoveredOffset) {
        OptionalLong lost = RecoveryGuard.firstLostChange(log, recoveredOffset);
        lost.ifPresent(offset -> quorum.metRecovered(leader.server(), leader.id(), offset));
        return lost.isPresent() ? Verdict.FOREIGN : has(leader);
    }

    private static boolean isOtherRecovery(long leadersStart, CommittedBatch batch) {
        return Recovery.count(leadersStart) > 0 && Recovery.count(leadersStart) == Recovery.count(batch.offset());
    }

    /** This node has followed a recovery of which the leader's copy knew nothing. */
    private Verdict ofOtherRecovery(Leader leader, long recoveredOffset) {
        quorum.metRecovered(leader.server(), leader.id(), recoveredOffset);
        return Verdict.FOREIGN;
    }

    private Verdict has(Leader leader) {
        suspects.remove(leader.server());
        quorum.metOwn(leader.server());
        return Verdict.OWN;
    }

    /** A leader of an old epoch may be one of this quorum that has not yet noticed its successor. */
    private Verdict lacks(Leader leader, Known known) {
        if (leader.epoch() < known.epoch()) {
            long nowMs = time.hiResClockMs();
            Suspect first = suspects.merge(
                    leader.server(),
                    new Suspect(leader, nowMs),
                    (earlier, now) -> earlier.leader().equals(leader) ? earlier : now);
            if (nowMs - first.sinceMs() < (long) DEPOSED_FETCH_TIMEOUTS * quorum.fetchTimeoutMs()) {
                return Verdict.UNKNOWN;
            }
        }
        quorum.metForeign(leader.server(), leader.id(), known.highWatermark());
        return Verdict.FOREIGN;
    }

    private static RaftResponse.Inbound unavailable(RaftResponse.Inbound response) {
        return new RaftResponse.Inbound(
                response.correlationId(),
                RaftUtil.errorResponse(ApiKeys.FETCH, Errors.BROKER_NOT_AVAILABLE),
                response.source());
    }
}
