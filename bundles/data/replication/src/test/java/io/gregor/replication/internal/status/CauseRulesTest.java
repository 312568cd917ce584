package io.gregor.replication.internal.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.replication.LagCause;
import io.gregor.internal.replication.LagCause.Kind;
import io.gregor.internal.replication.PartitionStatus;
import io.gregor.replication.internal.fetcher.FetchStatus;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metadata.UnregisterBrokerRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CauseRulesTest extends StatusFixture {
    @BeforeEach
    void followerIsOutOfSync() {
        begin(List.of(LEADER, FOLLOWER), List.of(LEADER));
    }

    @Test
    void everyBrokerKnowsThatABrokerIsStoppingFencedOrUnregistered() {
        apply(broker(FOLLOWER).setInControlledShutdown(true));
        observedOn(OTHER, Kind.STOPPING);
        apply(broker(FOLLOWER).setFenced(true));
        observedOn(OTHER, Kind.FENCED);
        apply(new UnregisterBrokerRecord().setBrokerId(FOLLOWER));
        observedOn(OTHER, Kind.UNREGISTERED);
    }

    @Test
    void aFollowerWithTheAddressOfItsLeaderIsNamed() {
        apply(broker(FOLLOWER).setEndPoints(broker(LEADER).endPoints()));

        assertThat(observedOn(OTHER, Kind.NETWORK).evidence()).contains("same advertised.listeners as leader 1");
    }

    @Test
    void failedDiskIsAGuessUntilTheMetadataHasIt() {
        brokers.failedDisks.add(FOLLOWER);
        inferredOn(OTHER, Kind.DISK);

        apply(broker(FOLLOWER).setLogDirs(List.of(Uuid.randomUuid())));

        assertThat(observedOn(OTHER, Kind.DISK).evidence()).endsWith("/data/2");
    }

    @Test
    void offlinePartitionNamesTheBrokerThatMayLead() {
        apply(change().setLeader(-1).setIsr(List.of()).setEligibleLeaderReplicas(List.of(LEADER)));

        assertThat(partitionOn(OTHER).state()).isEqualTo(PartitionStatus.State.OFFLINE);
        assertThat(observedOn(OTHER, Kind.NO_LEADER).evidence()).endsWith("waits for broker 1");
    }

    @Test
    void onlyTheFollowerKnowsThatItCannotReachTheLeader() {
        fetcher(FetchStatus.Condition.UNREACHABLE, "connection refused");
        time.sleep(10_000);

        assertThat(observedOn(FOLLOWER, Kind.NETWORK).evidence()).endsWith("leader 1: connection refused");
        assertThat(observedOn(LEADER, Kind.STALLED).knowsMore()).hasValue(FOLLOWER);
        assertThat(inferredOn(OTHER, Kind.BEHIND).knowsMore()).hasValue(FOLLOWER);
    }

    @Test
    void newFollowerIsNotStalledBeforeItsFirstFetch() {
        inferredOn(LEADER, Kind.BEHIND);
    }

    @Test
    void followerGivesTheReasonOfAFailedFetch() {
        fetcher(FetchStatus.Condition.RETRYING, "CORRUPT_MESSAGE");
        assertThat(observedOn(FOLLOWER, Kind.ERROR).evidence()).contains("retries", "CORRUPT_MESSAGE");
        fetcher(FetchStatus.Condition.FAILED, "FENCED_LEADER_EPOCH");
        assertThat(observedOn(FOLLOWER, Kind.ERROR).evidence()).contains("stopped", "FENCED_LEADER_EPOCH");
    }

    @Test
    void unreachableBrokerSuggestsTheNetworkUnlessItsFetchesArrive() {
        brokers.refusing.add(FOLLOWER);
        seenByLeader = new LocalReplicas.Follower(0, time.milliseconds(), 0);

        inferredOn(OTHER, Kind.NETWORK);
        observedOn(LEADER, Kind.BEHIND);
    }

    @Test
    void deniedRequestDoesNotSuggestTheNetwork() {
        brokers.denying.add(FOLLOWER);

        inferredOn(OTHER, Kind.BEHIND);
    }

    @Test
    void onlyTheLeaderObservesItsThrottle() {
        throttle("leader", LEADER, "1:1, 0:1", 500);
        seenByLeader = new LocalReplicas.Follower(0, time.milliseconds(), time.milliseconds());
        fetcher(FetchStatus.Condition.FETCHING, "");

        assertThat(observedOn(LEADER, Kind.THROTTLED).evidence()).endsWith("leader.replication.throttled.rate=500");
        assertThat(inferredOn(FOLLOWER, Kind.THROTTLED).knowsMore()).hasValue(LEADER);
        assertThat(inferredOn(OTHER, Kind.THROTTLED).knowsMore()).hasValue(LEADER);
    }

    @Test
    void followerThatThrottlesItselfIsNotStalled() {
        throttle("follower", FOLLOWER, "*", 500);
        fetcher(FetchStatus.Condition.THROTTLED, "");
        time.sleep(10_000);

        observedOn(FOLLOWER, Kind.THROTTLED);
        assertThat(inferredOn(LEADER, Kind.THROTTLED).knowsMore()).hasValue(FOLLOWER);
    }

    @Test
    void throttleOfOtherReplicasIsNoCause() {
        throttle("follower", FOLLOWER, "10:2,0:22", 500);
        fetcher(FetchStatus.Condition.FETCHING, "");

        observedOn(FOLLOWER, Kind.BEHIND);
    }

    private void fetcher(FetchStatus.Condition condition, String reason) {
        seenByFollower = Optional.of(new FetchStatus(LEADER, condition, time.milliseconds(), 0, reason));
    }

    private LagCause observedOn(int id, Kind kind) {
        return expect(id, kind, true);
    }

    private LagCause inferredOn(int id, Kind kind) {
        return expect(id, kind, false);
    }

    private LagCause expect(int id, Kind kind, boolean isObserved) {
        LagCause cause = followerOn(id).outOfSync().orElseThrow().cause();
        assertThat(cause).extracting(LagCause::kind, LagCause::isObserved).containsExactly(kind, isObserved);
        return cause;
    }
}
