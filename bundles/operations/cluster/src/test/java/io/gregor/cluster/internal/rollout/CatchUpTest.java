package io.gregor.cluster.internal.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.cluster.internal.previous.CatchUp;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** While some node runs release 0.4, and after the last one has been upgraded. */
class CatchUpTest extends RecordedCluster {

    @BeforeEach
    void registerAnOlderNode() {
        cluster.metadata.older.add(SimulatedCluster.CONTROLLER);
    }

    @Test
    void nodesThatAreNewOrWereAwayGetOnlyTheLastRollout() {
        rollOut("2");
        cluster.away(3, true);
        rollOut("3", 3);
        rollOut("1", 3);
        join(3);
        join(4);

        assertThat(had(3)).containsExactly("2", "1");
        assertThat(had(4)).containsExactly("1");
        assertThat(had(SimulatedCluster.CONTROLLER)).isEmpty();
        assertThat(cluster.metadata.pieces).isEmpty();
        assertQuiet();
    }

    @Test
    void olderVersionIsNotSpreadEvenWhileTheOthersAreDown() {
        rollOut("1");
        cluster.away(3, true);
        rollOut("2", 3);
        cluster.away(1, true);
        cluster.away(2, true);
        join(3);
        join(4);
        assertThat(had(4)).isEmpty();

        join(1);
        join(2);
        assertThat(had(4)).containsExactly("2");
        assertThat(had(3)).containsExactly("1", "2").isEqualTo(had(1));
    }

    @Test
    void severalFilesAndCfgFilesAreRefused() {
        assertThat(rollOut(Map.of("masking", "1", "text", "1")))
                .contains("refused", "nodes=[9] run an earlier release");
        assertThat(rollOut(Map.of("masking.cfg", "1"))).startsWith("refused");
    }

    @Test
    void aBrokerWaitsForTheGuardRailsThatAnotherHasGot() {
        rollOut(Map.of("io.gregor.guardrails", "1"));
        unstarted(4).plugins.unsigned.add("io.gregor.guardrails");
        join(4);
        assertThat(holdsClients(4)).isTrue();

        cluster.pass(SimulatedCluster.WAIT_MS);
        assertThat(conditions(4)).singleElement().asString().contains("CRITICAL", "without the cluster's guard rails");

        cluster.node(4).plugins.unsigned.clear();
        cluster.pass(2 * CatchUp.MAX_PAUSE_MS);
        assertThat(conditions(4)).isEmpty();
    }

    @Test
    void whatWasRolledOutBecomesTheRecordOnceAllNodesKnowIt() {
        rollOut("1");
        cluster.away(3, true);
        rollOut("2", 3);

        cluster.metadata.older.clear();
        join(SimulatedCluster.CONTROLLER);
        join(3);
        join(4);

        assertThat(cluster.metadata.pieces).isNotEmpty();
        assertThat(had(1)).containsExactly("1", "2").isEqualTo(had(3));
        assertThat(had(4)).containsExactly("2");
        assertQuiet();
    }

    @Test
    void aRolloutAfterARollbackOfTheReleaseOvertakesTheRecord() {
        cluster.metadata.older.clear();
        rollOut("1");
        cluster.metadata.older.add(SimulatedCluster.CONTROLLER);
        rollOut("2");
        join(2);

        cluster.metadata.older.clear();
        join(SimulatedCluster.CONTROLLER);
        join(4);

        assertThat(had(2)).containsExactly("1", "2");
        assertThat(had(4)).containsExactly("2");
    }
}
