package io.gregor.cluster.internal.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.cluster.internal.recovery.LogEnds.End;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.DirectoryId;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.metadata.BrokerRegistration;
import org.apache.kafka.metadata.LeaderRecoveryState;
import org.apache.kafka.metadata.PartitionRegistration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LogEndsTest {
    private static final int LEADER_EPOCH = 1_000_004;
    private static final long BROKER_EPOCH = 10;
    private static final PartitionRegistration PARTITION = new PartitionRegistration.Builder()
            .setReplicas(new int[] {1, 2, 3})
            .setDirectories(DirectoryId.unassignedArray(3))
            .setIsr(new int[0])
            .setLeader(-1)
            .setLeaderRecoveryState(LeaderRecoveryState.RECOVERED)
            .setLeaderEpoch(LEADER_EPOCH)
            .setPartitionEpoch(LEADER_EPOCH)
            .build();

    private final LogEnds ends = new LogEnds();
    private final Map<Integer, BrokerRegistration> brokers = new HashMap<>();

    @BeforeEach
    void registerAll() {
        List.of(1, 2, 3).forEach(id -> register(id, BROKER_EPOCH, false));
    }

    private void register(int id, long epoch, boolean isFenced) {
        brokers.put(
                id,
                new BrokerRegistration.Builder()
                        .setId(id)
                        .setEpoch(epoch)
                        .setIncarnationId(Uuid.ONE_UUID)
                        .setFenced(isFenced)
                        .build());
    }

    private void report(int broker, int lastEpoch, long endOffset) {
        ends.add(
                broker,
                new LogEnds.Report(BROKER_EPOCH, List.of(new End("t", 0, LEADER_EPOCH, lastEpoch, endOffset, false))));
    }

    private void reportIncomplete(int broker, int lastEpoch, long endOffset) {
        ends.add(
                broker,
                new LogEnds.Report(BROKER_EPOCH, List.of(new End("t", 0, LEADER_EPOCH, lastEpoch, endOffset, true))));
    }

    private Optional<Integer> leader() {
        return ends.leader(new End("t", 0, 0, 0, 0, false), PARTITION, id -> Optional.ofNullable(brokers.get(id)));
    }

    @Test
    void theHighestEpochWinsThenTheHighestOffsetThenThePreferredReplica() {
        report(1, 4, 900);
        report(2, 5, 100);
        report(3, 5, 101);
        assertThat(leader()).contains(3);

        report(2, 5, 101);
        assertThat(leader()).contains(2);
    }

    @Test
    void aPartitionWaitsForEachRegisteredReplica() {
        report(1, 5, 100);
        report(2, 5, 90);
        assertThat(leader()).isEmpty();

        brokers.remove(3);
        assertThat(leader()).contains(1);
    }

    @Test
    void theReportOfAnEarlierProcessOrOfEarlierMetadataDoesNotCount() {
        List.of(1, 2, 3).forEach(id -> report(id, 5, 100));
        register(3, BROKER_EPOCH + 1, false);
        assertThat(leader()).isEmpty();

        ends.add(3, new LogEnds.Report(BROKER_EPOCH + 1, List.of(new End("t", 0, 4, 5, 100, false))));
        assertThat(leader()).isEmpty();
    }

    @Test
    void noShorterLogLeadsInPlaceOfAFencedBrokerAndNoIncompleteLogLeads() {
        report(1, 5, 100);
        report(2, 5, 90);
        reportIncomplete(3, -1, 0);
        register(1, BROKER_EPOCH, true);
        assertThat(leader()).isEmpty();

        reportIncomplete(1, 5, 91);
        assertThat(leader()).as("while the incomplete log has more records").isEmpty();
        reportIncomplete(1, 5, 90);
        assertThat(leader()).contains(2);

        reportIncomplete(2, -1, 0);
        assertThat(leader()).isEmpty();
    }
}
