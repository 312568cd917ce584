package io.gregor.metadata.internal.role;

import static org.awaitility.Awaitility.await;

import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.NodeIdentity;
import io.gregor.metadata.internal.OutgoingSecurity;
import io.gregor.metadata.internal.OutgoingSettings;
import io.gregor.metadata.internal.QuorumEndpoints;
import io.gregor.metadata.internal.RaftNode;
import io.gregor.testing.FakeNodeConfig;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.raft.ElectionState;
import org.apache.kafka.raft.FileQuorumStateStore;
import org.apache.kafka.server.common.KRaftVersion;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RaftPacingTest {
    @Test
    void aBrokerDoesNotSpinWhileItsControllerIsSilent(@TempDir Path data) throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            NodeConfig config = FakeNodeConfig.of(Map.of(
                    "log.dirs",
                    data.toString(),
                    "controller.listener.names",
                    "CONTROLLER",
                    "listener.security.protocol.map",
                    "CONTROLLER:PLAINTEXT",
                    "controller.quorum.voters",
                    "100@127.0.0.1:" + silent.getLocalPort()));
            var identity = new NodeIdentity(1, "cluster", Uuid.randomUuid(), Map.of());
            try (var metrics = new Metrics();
                    var security =
                            new OutgoingSecurity(OutgoingSettings.toControllers(config), getClass()::getClassLoader);
                    var raft = new RaftNode(
                            config,
                            identity,
                            metrics,
                            new QuorumEndpoints(Optional.empty()),
                            security,
                            Optional.empty())) {
                new FileQuorumStateStore(data.resolve("__cluster_metadata-0/quorum-state")
                                .toFile())
                        .writeElectionState(
                                ElectionState.withElectedLeader(1, 100, Optional.empty(), Set.of(100)),
                                KRaftVersion.KRAFT_VERSION_0);

                raft.start();

                await().atMost(Duration.ofMinutes(1)).until(RaftPacingTest::waitsOfTheDriver, waits -> waits > 100);
            }
        }
    }

    private static long waitsOfTheDriver() {
        return Stream.of(ManagementFactory.getThreadMXBean().dumpAllThreads(false, false, 0))
                .filter(thread -> thread.getThreadName().endsWith("-raft-io-thread"))
                .mapToLong(ThreadInfo::getWaitedCount)
                .sum();
    }
}
