package io.gregor.cluster.internal.stop;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.replication.PartitionStatus;
import io.gregor.internal.rollout.StopCheck;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.DescribeQuorumResponseData.ReplicaState;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.metadata.PartitionRegistration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StopCostsTest {
    @ParameterizedTest
    @CsvSource({
        "123, 123, 2, 0, 0",
        "123, 12, 2, 1, 0",
        "123, 12, 1, 0, 0",
        "123, 1, 1, 1, 0",
        "123, 2, 2, 0, 0",
        "1, 1, 1, 0, 1",
        "12, 12, 2, 0, 1",
        "12, 1, 2, 1, 1"
    })
    void partitionIsAnObstacleOnlyIfWaitingHelps(String replicas, String isr, int minIsr, int obstacles, int losses) {
        PartitionRegistration registration = new PartitionRegistration(
                new PartitionRecord().setReplicas(ids(replicas)).setIsr(ids(isr)));
        StopCheck.Cost cost = new StopCosts(1, staying(""))
                .partitions(
                        List.of(new PartitionStatus(new TopicPartition("orders", 0), registration, minIsr, List.of())))
                .total();
        assertThat(cost.obstacles()).hasSize(obstacles);
        assertThat(cost.losses()).hasSize(losses);
    }

    @ParameterizedTest
    @CsvSource({
        "123, '', '', 0, 0",
        "123, 1, '', 0, 0",
        "123, 2, '', 1, 0",
        "123, '', 3, 1, 0",
        "1234, 2, '', 1, 0",
        "12345, 2, '', 0, 0",
        "12345, 2, 3, 1, 0",
        "234, 2, '', 0, 0",
        "1, '', '', 0, 1"
    })
    void quorumNeedsAMajorityWithoutThisNode(String voters, String behind, String drained, int obstacles, int losses) {
        StopCheck.Cost cost = new StopCosts(1, staying(drained))
                .quorum(ids(voters).stream()
                        .map(id -> new ReplicaState()
                                .setReplicaId(id)
                                .setLastCaughtUpTimestamp(ids(behind).contains(id) ? 1_000 : 9_000))
                        .toList())
                .total();
        assertThat(cost.obstacles()).hasSize(obstacles);
        assertThat(cost.losses()).hasSize(losses);
    }

    private static Neighbours staying(String drained) {
        return new Neighbours(
                Map.of(2, StopIntent.STAYS, 3, StopIntent.STAYS), Map.of(), Set.of(), Set.copyOf(ids(drained)));
    }

    private static List<Integer> ids(String digits) {
        return digits.chars().mapToObj(digit -> digit - '0').toList();
    }
}
