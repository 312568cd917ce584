package io.gregor.cluster.internal.judge;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.cluster.internal.call.Members;
import io.gregor.internal.cluster.ClusterNode;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.rollout.RolloutTerms;
import io.gregor.testing.FakeNodeConfig;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.image.ClusterImage;
import org.junit.jupiter.api.Test;

class RolloutNodesTest {
    private static final RolloutTerms TERMS = new RolloutTerms("alice", 10_000, 1, 2, Set.of(), false, true, false);

    @Test
    void aBrokerWithoutMetadataDoesNotTakeItselfForTheWholeCluster() {
        NodeConfig config = FakeNodeConfig.of(Map.of());
        List<ClusterNode> known = new Members(ClusterImage.EMPTY, config).nodes();

        assertThatThrownBy(() -> RolloutNodes.of(known, TERMS)).hasMessageContaining("still starts");
    }
}
