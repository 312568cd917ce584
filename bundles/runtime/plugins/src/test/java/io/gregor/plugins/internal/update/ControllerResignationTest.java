package io.gregor.plugins.internal.update;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.node.NodeConfig;
import io.gregor.testing.Fake;
import io.gregor.testing.FakeNodeConfig;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.apache.kafka.raft.LeaderAndEpoch;
import org.apache.kafka.raft.RaftClient;
import org.apache.kafka.raft.RaftManager;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ControllerResignationTest {
    private static final String THREAD = "gregor-controller-absence";

    private final List<Long> resignedAtMs = new ArrayList<>();
    private FakeNode node;
    private RequestPause pause;
    private int leader = 1;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        node = new FakeNode(folder);
        RaftClient<?> raft = Fake.of(RaftClient.class, (proxy, method, with) -> switch (method.getName()) {
            case "leaderAndEpoch" -> new LeaderAndEpoch(OptionalInt.of(leader), 7);
            case "resign" -> resignedAtMs.add(node.time.elapsedMs());
            default -> throw Fake.unexpected(method.getName());
        });
        node.offer(RaftManager.class, Fake.of(RaftManager.class, Map.of("client", raft)), Map.of());
        node.offer(NodeConfig.class, FakeNodeConfig.of(Map.of("broker.session.timeout.ms", "9000")), Map.of());
        pause = new RequestPause(node.services);
    }

    @Test
    void activeControllerResignsAfterEachThirdOfASessionUntilThePauseEnds() {
        holdHeartbeatsUntil(7_000, pause::open);

        assertThat(resignedAtMs).containsExactly(3_000L, 6_000L);
    }

    @Test
    void shortPauseCostsNoElection() {
        holdHeartbeatsUntil(2_900, pause::open);

        assertThat(resignedAtMs).isEmpty();
    }

    @Test
    void standbyResignsAsSoonAsItIsElected() {
        leader = 2;
        node.time.at(5_000, () -> leader = 1);

        holdHeartbeatsUntil(7_000, pause::open);

        assertThat(resignedAtMs).containsExactly(5_000L);
    }

    @Test
    void endsWithTheNode() {
        holdHeartbeatsUntil(1_000, node::beginToStop);

        assertThat(node.time.elapsedMs()).isEqualTo(1_000);
    }

    @Test
    void pauseOfTheBrokerLeavesTheControllerAlone() {
        pause.hold(Hold.OF_BROKER);

        assertThat(node.threads).isEmpty();
    }

    private void holdHeartbeatsUntil(long ms, Runnable end) {
        node.time.at(ms, end);
        pause.hold(Hold.ALL);
        node.threads.get(THREAD).run();
    }
}
