package io.gregor.metadata.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.internal.node.NodeIdentity;
import io.gregor.shared.metadata.Recovery;
import io.gregor.testing.FakeNodeConfig;
import io.gregor.testing.ManualTime;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.VoteRequestData;
import org.apache.kafka.common.metadata.NoOpRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.raft.LeaderAndEpoch;
import org.apache.kafka.raft.NetworkChannel;
import org.apache.kafka.raft.QuorumConfig;
import org.apache.kafka.raft.RaftLog;
import org.apache.kafka.raft.RaftRequest;
import org.apache.kafka.raft.RaftResponse;
import org.apache.kafka.raft.RaftUtil;
import org.apache.kafka.raft.ReplicaKey;
import org.apache.kafka.raft.VoterSet;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** This node is node 1. The test is the network, behind which the controller 100 leads with the log {@link #remote}. */
class LeaderCheckTest implements NetworkChannel {
    private static final ListenerName LISTENER = new ListenerName("CONTROLLER");
    private static final Node SERVER = new Node(100, "leader.invalid", 9093);
    private static final String THREE_VOTERS = "100@leader.invalid:9093,101@b.invalid:9093,102@c.invalid:9093";
    private static final Uuid DIRECTORY = Uuid.randomUuid();

    private final ManualTime time = new ManualTime();
    private final List<String> errors = new ArrayList<>();
    private final List<String> fatal = new ArrayList<>();
    private final List<Errors> failures = new ArrayList<>();
    private MetadataLog own;
    private MetadataLog sibling;
    private MetadataLog foreign;
    private MetadataLog remote;
    private OwnQuorum quorum;
    private LeaderCheck check;
    private int leaderEpoch = 1;
    private int requests;

    @BeforeEach
    void open(@TempDir Path directory) {
        own = new MetadataLog(directory.resolve("own"), 1);
        sibling = new MetadataLog(directory.resolve("sibling"), 1);
        foreign = new MetadataLog(directory.resolve("foreign"), 2);
        configure("100@leader.invalid:9093", "");
    }

    @AfterEach
    void closeLogs() {
        List.of(own, sibling, foreign).forEach(MetadataLog::close);
    }

    @Test
    void theOwnLeaderIsAskedOnce() {
        own.epoch(1, 5).commit();
        remote = sibling.epoch(1, 9);

        assertThat(List.of(isPassed(1), isPassed(1), isPassed(1))).containsOnly(true);
        assertThat(requests).isEqualTo(4);
    }

    @Test
    void theOwnLeaderMayCutWhatIsNotCommitted() {
        own.epoch(1, 5).commit().epoch(2, 0);
        remote = sibling.epoch(1, 5).epoch(3, 4);
        leaderEpoch = 3;

        assertThat(isPassed(2)).isTrue();
        assertThat(isPassed(3)).isTrue();
    }

    @Test
    void theOwnLeaderMayHaveOnlyALaterSnapshot() {
        own.epoch(1, 5).commit();
        remote = sibling.epoch(1, 9).compact();

        assertThat(isPassed(1)).isTrue();
    }

    @Test
    void anEmptyNodeFollowsAnyLeader() {
        remote = foreign.epoch(1, 9);

        assertThat(isPassed(1)).isTrue();
    }

    @ParameterizedTest(name = "leader of epoch {0} with {1} batches")
    @CsvSource({"1,2", "1,4", "1,5", "1,50", "2,50"})
    void anOnlyControllerThatWasFormattedAnewEndsTheNode(int epoch, int batches) {
        own.epoch(1, 5).commit();
        remote = foreign.epoch(epoch, batches);
        leaderEpoch = epoch;

        assertThat(List.of(isPassed(1), isPassed(1))).containsOnly(false);
        assertThat(fatal).singleElement().asString().contains("controller=100", "another quorum", "lose this node's");
    }

    @Test
    void aControllerThatWasRestoredFromAnOldCopyIsNotFollowed() {
        own.epoch(1, 9).commit();
        remote = sibling.epoch(1, 5).epoch(2, 20);
        leaderEpoch = 2;

        assertThat(isPassed(2)).isFalse();
    }

    @Test
    void aNodeWithOnlyASnapshotTellsTheLeadersApart() {
        own.epoch(1, 9).compact();

        remote = foreign.epoch(1, 3);
        assertThat(isPassed(1)).isFalse();
        remote = sibling.epoch(1, 20);
        assertThat(isPassed(1)).isTrue();
    }

    @Test
    void theSameLeaderIsAskedAgainAfterAFailure() {
        own.epoch(1, 5).commit();
        remote = sibling.epoch(1, 9);
        isPassed(1);
        failures.add(Errors.BROKER_NOT_AVAILABLE);
        isPassed(1);

        remote = foreign.epoch(1, 9);

        assertThat(isPassed(1)).isFalse();
    }

    @Test
    void aCheckThatFailsPassesNoRecordsAndAccusesNoLeader() {
        own.epoch(1, 5).commit();
        remote = sibling.epoch(1, 9);
        failures.addAll(List.of(Errors.NONE, Errors.BROKER_NOT_AVAILABLE));

        assertThat(List.of(isPassed(1), isPassed(1))).containsExactly(false, true);
        assertThat(fatal).isEmpty();
    }

    @Test
    void aNodeThatHasOtherControllersReportsARivalAndContinues() {
        configure(THREE_VOTERS, "");
        own.epoch(1, 5).commit();
        remote = foreign.epoch(1, 9);

        assertThat(List.of(isPassed(1), isPassed(1))).containsOnly(false);
        assertThat(errors).singleElement().asString().contains("leader.invalid:9093 leads another quorum");
        assertThat(fatal).isEmpty();
    }

    @Test
    void aLeaderOfAnOldEpochIsReportedOnlyIfItDoesNotResign() {
        configure(THREE_VOTERS, "");
        own.epoch(1, 5).epoch(2, 5).commit();
        remote = sibling.epoch(1, 5);

        isPassed(2);
        time.advanceMs(LeaderCheck.DEPOSED_FETCH_TIMEOUTS * quorum.fetchTimeoutMs() - 1L);
        isPassed(2);
        assertThat(errors).isEmpty();
        time.advanceMs(1);
        isPassed(2);
        assertThat(errors).hasSize(1);
    }

    @Test
    void aLeaderFindsARivalAmongItsBootstrapServers() {
        configure("1@self.invalid:9093", "self.invalid:9093,leader.invalid:9093");
        remote = foreign.epoch(1, 9);
        RivalSearch search = new RivalSearch(check, quorum);
        search.maybeAsk(1, 0);
        own.epoch(1, 5).commit();

        search.maybeAsk(1, 999);
        assertThat(errors).isEmpty();
        search.maybeAsk(1, 1_000);
        assertThat(errors).singleElement().asString().contains("another quorum", "--standalone");
        assertThat(fatal).isEmpty();
    }

    @Test
    void aLeaderAsksNoVoterAndReportsAnotherClusterId() {
        configure(THREE_VOTERS, "leader.invalid:9093,b.invalid:9093,d.invalid:9093");
        failures.add(Errors.INCONSISTENT_CLUSTER_ID);

        new RivalSearch(check, quorum).maybeAsk(1, 0);

        assertThat(requests).isOne();
        assertThat(errors).singleElement().asString().contains("d.invalid:9093", "another cluster id");
    }

    @Test
    void aNewOnlyVoterStartsOnlyIfNoServerHasALeader() {
        configure("1@localhost:9093", "localhost:9093,127.0.0.1:9094");
        remote = foreign.epoch(1, 9);
        RivalSearch search = new RivalSearch(check, quorum);
        failures.add(Errors.BROKER_NOT_AVAILABLE);

        search.requireNone(Path.of("data"));

        assertThatThrownBy(() -> search.requireNone(Path.of("data")))
                .hasMessageContainingAll("--standalone", "127.0.0.1:9094", "--no-initial-controllers");
    }

    @Test
    void aRecoveredQuorumIsFollowedUnlessItLacksAChangeOfThisNode() {
        own.epoch(1, 0).append(new TopicRecord()).commit().append(new NoOpRecord());
        remote = foreign.recoveredFrom(2);
        leaderEpoch = MetadataLog.RECOVERED_EPOCH + 1;
        assertThat(isPassed(1)).isTrue();
        assertThat(quorum.other()).isEmpty();

        own.append(new TopicRecord());
        configure(THREE_VOTERS, "");
        assertThat(isPassed(1)).isFalse();
        assertThat(quorum.other().orElseThrow()).contains("from offset=3 on", "gregor recover --from");
    }

    @Test
    void aNodeOfOneRecoveryDoesNotFollowAnotherRecoveryOfTheSameCopy() {
        own.recoveredFrom(2).epoch(MetadataLog.RECOVERED_EPOCH + 1, 5).commit();
        leaderEpoch = MetadataLog.RECOVERED_EPOCH + 600;
        remote = foreign.recoveredFrom(2, leaderEpoch - 1).epoch(leaderEpoch, 50);
        configure(THREE_VOTERS, "");

        assertThat(isPassed(MetadataLog.RECOVERED_EPOCH + 1)).isFalse();
        assertThat(quorum.other().orElseThrow()).contains("recovered from an older copy", "gregor recover --from");
    }

    @Test
    void aRecoveredVoterAdmitsOnlyTheHarmlessCallsOfThePreviousQuorum() {
        configure("1@self.invalid:9093", "");
        RaftLog recovered = own.recoveredFrom(2).log();

        assertThat(new RecoveryGuard(1, recovered, () -> new LeaderAndEpoch(OptionalInt.of(1), 6), quorum)
                        .admits(vote("cluster", DIRECTORY)))
                .isTrue();
        assertThat(new RecoveryGuard(1, recovered, () -> new LeaderAndEpoch(OptionalInt.of(1), 4), quorum)
                        .admits(vote("cluster", DIRECTORY)))
                .isFalse();
    }

    @Test
    void aLeaderEndsWhenANodeOfARecoveredQuorumCallsIt() {
        RecoveryGuard guard =
                new RecoveryGuard(1, own.epoch(1, 1).log(), () -> new LeaderAndEpoch(OptionalInt.of(1), 1), quorum);
        QuorumFetches fetches = new QuorumFetches(this, "cluster");

        guard.admits(fetches.to(SERVER, 1, new OffsetAndEpoch(99, 1)).data());
        assertThat(fatal).isEmpty();
        guard.admits(fetches.to(SERVER, 1, new OffsetAndEpoch(Recovery.OFFSET_MARGIN, 1))
                .data());
        assertThat(fatal).singleElement().asString().contains("gregor recover has replaced");
    }

    @Test
    void anOnlyVoterTakesNoPartInTheElectionsOfAnotherQuorum() {
        configure("1@self.invalid:9093", "");

        assertThat(quorum.admits(vote("cluster", DIRECTORY))).isTrue();
        assertThat(quorum.admits(vote("cluster", Uuid.ZERO_UUID))).isFalse();
        assertThat(errors).singleElement().asString().contains("controller=100 of another quorum");
    }

    @Test
    void oneOfSeveralVotersTakesPartInElectionsAndReportsACallOfAnotherCluster() {
        configure("1@self.invalid:9093,100@leader.invalid:9093", "");

        assertThat(quorum.admits(vote("cluster", Uuid.ZERO_UUID))).isTrue();
        assertThat(errors).isEmpty();
        quorum.admits(vote("old", Uuid.ZERO_UUID));
        assertThat(errors).singleElement().asString().contains("cluster.id=old", "installed anew");
    }

    @Test
    void aVoterReportsOnceThatItIsCalledUnderAnotherId() {
        configure("1@self.invalid:9093,100@leader.invalid:9093", "");
        ApiMessage misdirected = ((VoteRequestData) vote("cluster", Uuid.ZERO_UUID)).setVoterId(2);

        assertThat(List.of(quorum.admits(misdirected), quorum.admits(misdirected)))
                .containsOnly(true);
        assertThat(errors).singleElement().asString().contains("calls voter=2 and reaches node.id=1");
    }

    private static ApiMessage vote(String clusterId, Uuid directory) {
        return RaftUtil.singletonVoteRequest(
                Topic.CLUSTER_METADATA_TOPIC_PARTITION,
                clusterId,
                5,
                ReplicaKey.of(100, Uuid.randomUuid()),
                ReplicaKey.of(1, directory),
                4,
                10,
                false);
    }

    private void configure(String voters, String servers) {
        VoterSet set = VoterSet.fromInetSocketAddresses(
                LISTENER, QuorumConfig.parseVoterConnections(List.of(voters.split(","))));
        quorum = new OwnQuorum(
                FakeNodeConfig.of(Map.of("controller.quorum.bootstrap.servers", servers)),
                new NodeIdentity(1, "cluster", DIRECTORY, Map.of()),
                () -> set,
                new OwnQuorum.Reports(errors::add, fatal::add));
        check = new LeaderCheck(this, own.log(), quorum, time);
    }

    /** Whether Raft gets the leader's response to a fetch at the end of the log. */
    private boolean isPassed(int epoch) {
        OffsetAndEpoch end =
                new OffsetAndEpoch(own.log().endOffset().offset(), own.log().lastFetchedEpoch());
        return QuorumFetches.partition(check.send(new QuorumFetches(this, "cluster").to(SERVER, epoch, end))
                        .toCompletableFuture()
                        .join())
                .isPresent();
    }

    @Override
    public CompletionStage<RaftResponse.Inbound> send(RaftRequest.Outbound request) {
        requests++;
        Errors failure = failures.isEmpty() ? Errors.NONE : failures.remove(0);
        try {
            ApiMessage response = failure == Errors.NONE
                    ? remote.answer((FetchRequestData) request.data(), leaderEpoch)
                    : RaftUtil.errorResponse(ApiKeys.FETCH, failure);
            return CompletableFuture.completedFuture(
                    new RaftResponse.Inbound(request.correlationId(), response, request.destination()));
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
    }

    @Override
    public int newCorrelationId() {
        return requests;
    }

    @Override
    public ListenerName listenerName() {
        return LISTENER;
    }

    @Override
    public void close() {}
}
