package io.gregor.metadata.internal.mistake;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.shared.metadata.QuorumObstacles;
import io.gregor.testing.FakeNodeConfig;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.raft.QuorumConfig;
import org.apache.kafka.raft.VoterSet;
import org.junit.jupiter.api.Test;

/** This node is node 1. */
class QuorumObstaclesTest {
    private static QuorumObstacles obstacles(String servers, String storedListener, String... storedVoters) {
        return new QuorumObstacles(
                FakeNodeConfig.of(Map.of(
                        "controller.listener.names", "CONTROLLER", "controller.quorum.bootstrap.servers", servers)),
                VoterSet.fromInetSocketAddresses(
                        new ListenerName(storedListener), QuorumConfig.parseVoterConnections(List.of(storedVoters))));
    }

    @Test
    void aFileWithNoneOfTheStoredAddressesIsNamedUnlessThisNodeIsTheOnlyVoter() {
        assertThat(obstacles("x:9093,y:9093", "CONTROLLER", "1@a:9093", "2@b:9093")
                        .otherAddresses()
                        .orElseThrow())
                .contains("voters=1@a:9093,2@b:9093", "gregor recover");
        assertThat(obstacles("x:9093,B:9093", "CONTROLLER", "1@a:9093", "2@b:9093")
                        .otherAddresses())
                .isEmpty();
        assertThat(obstacles("x:9093", "CONTROLLER", "1@a:9093").otherAddresses())
                .isEmpty();
    }

    @Test
    void theOtherVotersThatLackTheFirstListenerAreNamed() {
        assertThat(obstacles("a:9093", "OLD", "1@a:9093", "2@b:9093")
                        .missingListener()
                        .orElseThrow())
                .contains("voters=[2] have no listener=CONTROLLER");
        assertThat(obstacles("a:9093", "CONTROLLER", "1@a:9093", "2@b:9093").missingListener())
                .isEmpty();
    }
}
