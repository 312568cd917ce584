package io.gregor.node.internal.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.node.internal.config.InvalidSettingsException;
import io.gregor.node.internal.config.NodeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.raft.ElectionState;
import org.apache.kafka.raft.FileQuorumStateStore;
import org.apache.kafka.server.common.KRaftVersion;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The directories are as Kafka leaves them: no home remembers them. */
class StaticVotersTest {
    private static final String THREE = "controller.quorum.voters=1@127.0.0.1:9093,3@h:9093,4@h:9093";
    private static final String SEGMENT = "00000000000000000000.log";

    @TempDir
    Path home;

    @Test
    void aControllerRefusesMoreVotersUntilItsQuorumStateIsDeleted() throws IOException {
        Path state = ran(1, KRaftVersion.KRAFT_VERSION_0, 1);
        NodeFile file = NodeFile.combined(home).with(THREE);

        assertThatThrownBy(() -> open(file))
                .isInstanceOf(InvalidSettingsException.class)
                .hasMessageStartingWith("controller.quorum.voters=")
                .hasMessageContainingAll("must keep the ids [1]", "none of its topics", "Changing static voters");
        Files.delete(state);
        assertThat(open(file)).isEqualTo("abc");
    }

    @Test
    void aControllerRefusesFewerVoters() throws IOException {
        ran(1, KRaftVersion.KRAFT_VERSION_0, 1, 3, 4);

        assertThatThrownBy(() -> open(NodeFile.combined(home))).hasMessageContaining("the ids [1, 3, 4]");
    }

    @Test
    void aBrokerWithOnlyASnapshotRefusesAnotherVoter() throws IOException {
        Path state = ran(2, KRaftVersion.KRAFT_VERSION_0, 7);
        Files.move(state.resolveSibling(SEGMENT), state.resolveSibling("00000000000000000100-0000000001.checkpoint"));

        assertThatThrownBy(() -> open(NodeFile.brokerOnly(home))).hasMessageContaining("the ids [7]");
    }

    @Test
    void theCheckRefusesWhatTheStartRefuses() throws IOException {
        ran(1, KRaftVersion.KRAFT_VERSION_0, 1);
        NodeFile file = NodeFile.combined(home).with(THREE);

        assertThatThrownBy(() -> LogDirectories.inspect(file.read(), file.settings()))
                .hasMessageContaining("the ids [1]");
    }

    @Test
    void hostsPortsAndTheOrderMayChange() throws IOException {
        ran(2, KRaftVersion.KRAFT_VERSION_0, 1, 3);

        assertThat(open(NodeFile.brokerOnly(home).with("controller.quorum.voters=3@new:1,1@other:2")))
                .isEqualTo("abc");
    }

    @Test
    void aNodeWithoutRecordsTakesAnyVoters() throws IOException {
        Files.writeString(ran(1, KRaftVersion.KRAFT_VERSION_0, 1, 5).resolveSibling(SEGMENT), "");

        assertThat(open(NodeFile.combined(home).with(THREE))).isEqualTo("abc");
    }

    @Test
    void bootstrapServersMayReplaceTheVoters() throws IOException {
        ran(1, KRaftVersion.KRAFT_VERSION_0, 1, 3, 4);

        assertThat(open(NodeFile.combined(home)
                        .with("controller.quorum.voters=", "controller.quorum.bootstrap.servers=a:9093,b:9093")))
                .isEqualTo("abc");
    }

    @Test
    void theVotersOfAQuorumThatHasBecomeDynamicAreInItsLog() throws IOException {
        ran(1, KRaftVersion.KRAFT_VERSION_1, 1, 5);

        assertThat(open(NodeFile.combined(home).with(THREE))).isEqualTo("abc");
    }

    private Path ran(int nodeId, KRaftVersion version, Integer... voters) throws IOException {
        Path folder = Files.createDirectories(home.resolve("data/__cluster_metadata-0"));
        Files.writeString(home.resolve("data/meta.properties"), "version=1\ncluster.id=abc\nnode.id=" + nodeId);
        Files.writeString(folder.resolve(SEGMENT), "records");
        Path state = folder.resolve("quorum-state");
        new FileQuorumStateStore(state.toFile())
                .writeElectionState(ElectionState.withUnknownLeader(1, Set.of(voters)), version);
        return state;
    }

    private static String open(NodeFile file) {
        return LogDirectories.open(file.read(), file.settings(), config -> Optional.empty())
                .clusterId();
    }
}
