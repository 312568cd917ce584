package io.gregor.metadata.internal.role;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.shared.liveness.Ports;
import io.gregor.testing.ManualTime;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.internals.LogContext;
import org.apache.kafka.raft.Endpoints;
import org.apache.kafka.raft.FollowerState;
import org.apache.kafka.raft.ReplicaKey;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class EarlyElectionTest implements EarlyElection.Leaders {
    private static final int LEADER = 2;
    private static final Set<Integer> VOTERS = Set.of(1, 2, 3, 4, 5);
    private static final int FETCH_TIMEOUT_MS = 2_000;
    private static final int POLL_MS = 10;

    private final ManualTime time = new ManualTime();
    private EarlyElection election = new EarlyElection(1, () -> VOTERS, this);
    private FollowerState follower = follower(7);
    private boolean fetchFails = true;
    private CompletableFuture<Ports> port = completedFuture(Ports.REFUSE);
    private int probes;

    @BeforeEach
    void fetch() {
        follower.resetFetchTimeoutForSuccessfulFetch(time.milliseconds());
    }

    @ParameterizedTest
    @CsvSource({"1,100", "3,400", "4,700", "5,1000"})
    void votersTakeTurnsInTheOrderOfTheirIds(int nodeId, int turnMs) {
        election = new EarlyElection(nodeId, () -> VOTERS, this);

        assertThat(msUntilPreVote()).isBetween(turnMs, turnMs + 3 * POLL_MS);
        assertThat(probes).isEqualTo(2);
    }

    @Test
    void aVoterGrantsPreVotesBeforeItsOwnTurn() {
        assertThat(grantsPreVote()).isFalse();
        poll(2);
        assertThat(grantsPreVote()).isTrue();
    }

    @ParameterizedTest
    @EnumSource(names = {"ACCEPT", "SILENT"})
    void aPausedOrUnreachableLeaderKeepsItsWholeTimeout(Ports seen) {
        port = completedFuture(seen);

        assertThat(msUntilPreVote()).isEqualTo(FETCH_TIMEOUT_MS);
        assertThat(grantsPreVote()).isFalse();
        assertThat(probes).isEqualTo(FETCH_TIMEOUT_MS / EarlyElection.FIRST_TURN_MS);
    }

    @Test
    void aPortThatRefusesIsNotProbedWhileFetchesWork() {
        fetchFails = false;

        assertThat(msUntilPreVote()).isEqualTo(FETCH_TIMEOUT_MS);
        assertThat(probes).isZero();
    }

    @Test
    void aPortThatRefusesOnlyForAMomentStartsNothing() {
        poll(2);
        port = completedFuture(Ports.ACCEPT);

        assertThat(msUntilPreVote()).isEqualTo(FETCH_TIMEOUT_MS - 2 * POLL_MS);
    }

    @Test
    void aResponseOutweighsAnEarlierProbe() {
        port = new CompletableFuture<>();
        poll(1);
        fetchFails = false;
        fetch();
        port.complete(Ports.REFUSE);

        assertThat(msUntilPreVote()).isEqualTo(FETCH_TIMEOUT_MS);
        assertThat(grantsPreVote()).isFalse();
    }

    @Test
    void aLostPreVoteIsNotRepeatedEarlyAndDoesNotDelayTheRegularOne() {
        int early = msUntilPreVote();
        follower = follower(7);
        assertThat(early + msUntilPreVote()).isEqualTo(FETCH_TIMEOUT_MS);

        follower = follower(7);
        assertThat(msUntilPreVote()).isEqualTo(FETCH_TIMEOUT_MS);
        assertThat(probes).isEqualTo(2);
    }

    @Test
    void aVoterThatWasCutOffHurriesAgainAfterItHasFetched() {
        int early = msUntilPreVote();
        follower = follower(7);
        fetch();

        assertThat(msUntilPreVote()).isEqualTo(early);
    }

    @Test
    void theLeaderOfALaterEpochGetsItsWholeTimeout() {
        msUntilPreVote();
        follower = follower(8);

        assertThat(msUntilPreVote()).isEqualTo(FETCH_TIMEOUT_MS);
    }

    @Override
    public boolean hasFetchFailed(int leaderId) {
        return fetchFails;
    }

    @Override
    public CompletableFuture<Ports> probe(FollowerState of) {
        probes++;
        return port;
    }

    private int msUntilPreVote() {
        int waitedMs = 0;
        for (; !follower.hasFetchTimeoutExpired(time.milliseconds()); waitedMs += POLL_MS) {
            poll(1);
        }
        return waitedMs;
    }

    private void poll(int times) {
        for (int i = 0; i < times; i++) {
            election.advance(follower, time.milliseconds());
            time.sleep(POLL_MS);
        }
    }

    private boolean grantsPreVote() {
        return follower.canGrantVote(ReplicaKey.of(3, Uuid.randomUuid()), true, true);
    }

    private FollowerState follower(int epoch) {
        return new FollowerState(
                time,
                epoch,
                LEADER,
                Endpoints.empty(),
                Optional.empty(),
                VOTERS,
                Optional.empty(),
                FETCH_TIMEOUT_MS,
                new LogContext());
    }
}
