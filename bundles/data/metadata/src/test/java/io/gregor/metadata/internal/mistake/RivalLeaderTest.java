package io.gregor.metadata.internal.mistake;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.OptionalInt;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.raft.LeaderAndEpoch;
import org.apache.kafka.raft.RaftUtil;
import org.junit.jupiter.api.Test;

class RivalLeaderTest {
    private static final ApiMessage RESIGNATION_OF_1 =
            RaftUtil.singletonEndQuorumEpochRequest(Topic.CLUSTER_METADATA_TOPIC_PARTITION, "cluster", 4, 1, List.of());

    @Test
    void onlyAnotherLeaderOfTheSameEpochIsARival() {
        assertThat(RivalLeader.in(RESIGNATION_OF_1, new LeaderAndEpoch(OptionalInt.of(2), 4)))
                .contains(new RivalLeader(1, 4));
        assertThat(List.of(
                        new LeaderAndEpoch(OptionalInt.of(1), 4),
                        new LeaderAndEpoch(OptionalInt.empty(), 4),
                        new LeaderAndEpoch(OptionalInt.of(2), 5)))
                .allMatch(known -> RivalLeader.in(RESIGNATION_OF_1, known).isEmpty());
    }
}
