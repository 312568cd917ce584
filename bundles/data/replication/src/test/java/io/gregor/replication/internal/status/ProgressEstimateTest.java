package io.gregor.replication.internal.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.replication.PartitionStatus;
import io.gregor.internal.replication.Reassignment;
import io.gregor.internal.replication.Reassignment.Progress;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ProgressEstimateTest extends StatusFixture {
    @BeforeEach
    void partitionMovesFromLeaderToFollower() {
        begin(List.of(LEADER), List.of(LEADER));
        brokers.log(LEADER, 100_000, 0);
        reassign();
    }

    @Test
    void addedReplicaDoesNotMakeThePartitionUnderReplicated() {
        assertThat(partitionOn(OTHER).state()).isEqualTo(PartitionStatus.State.REASSIGNING);
        assertThat(reassignment().from()).containsExactly(LEADER);
        assertThat(reassignment().to()).containsExactly(FOLLOWER);
    }

    @Test
    void firstCallEstimatesTheTimeLeftAndAllowsForProducers() {
        brokers.log(LEADER, 100_000, 1_000);
        brokers.log(FOLLOWER, 18_000, 3_000);

        Progress progress = progress();

        assertThat(progress).isEqualTo(new Progress(21_000, 101_000, 3_000, 1_000));
        assertThat(progress.leftMs()).hasValue(40_000);
    }

    @Test
    void copyThatProducersOutrunHasNoEstimate() {
        brokers.log(LEADER, 100_000, 3_000);
        brokers.log(FOLLOWER, 0, 1_000);

        assertThat(progress().leftMs()).isEmpty();
    }

    @Test
    void laterCallComparesWithAnEarlierOneAndDoesNotWait() {
        progress();
        time.sleep(9_000);
        brokers.log(FOLLOWER, 50_000, 0);
        long startMs = time.milliseconds();

        assertThat(progress().bytesPerSecond()).isEqualTo(5_000);
        assertThat(time.milliseconds()).isEqualTo(startMs);
    }

    @Test
    void throttledCopyBetweenTwoBurstsHasItsMeanRateUntilItIsSeenToStandStill() {
        throttle("follower", FOLLOWER, "*", 5_000);
        brokers.log(FOLLOWER, 40_000, 0);
        time.sleep(9_000);
        assertThat(progress().bytesPerSecond()).isEqualTo(4_000);

        time.sleep(30_000);
        assertThat(progress().bytesPerSecond()).isZero();
    }

    @Test
    void firstBurstDoesNotPromiseMoreThanTheThrottle() {
        throttle("leader", LEADER, "*", 5_000);
        brokers.log(FOLLOWER, 40_000, 0);

        assertThat(progress().leftMs()).hasValue(12_000);
    }

    @Test
    void sizesOfACancelledReassignmentAreNotUsed() {
        brokers.log(FOLLOWER, 90_000, 0);
        progress();
        apply(assign(LEADER).setAddingReplicas(List.of()).setRemovingReplicas(List.of()));
        reassign();
        brokers.log(FOLLOWER, 0, 2_000);

        assertThat(progress().bytesPerSecond()).isEqualTo(2_000);
    }

    @Test
    void progressIsUnknownWithoutTheLeadersSize() {
        brokers.refusing.add(LEADER);

        assertThat(reassignment().copies().get(0).progress()).isEmpty();
    }

    private void reassign() {
        apply(assign(FOLLOWER, LEADER).setAddingReplicas(List.of(FOLLOWER)).setRemovingReplicas(List.of(LEADER)));
    }

    private Reassignment reassignment() {
        return on(OTHER).reassignments().rows().get(0);
    }

    private Progress progress() {
        return reassignment().copies().get(0).progress().orElseThrow();
    }
}
