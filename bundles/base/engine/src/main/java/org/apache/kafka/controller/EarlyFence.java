package org.apache.kafka.controller;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.server.common.ApiMessageAndVersion;

/** Fences a broker with the records of an expired session. The session stays, so no other process gets the id sooner. Immutable. */
public final class EarlyFence {
    private EarlyFence() {}

    /** Completes when the records are committed, or with the reason why the broker is left to its session. */
    public static CompletableFuture<Optional<String>> run(
            Controller active, int brokerId, long brokerEpoch, long deadlineNs) {
        QuorumController controller = (QuorumController) active;
        return controller.appendWriteEvent("fenceEarly", OptionalLong.of(deadlineNs), () -> {
            List<ApiMessageAndVersion> records = new ArrayList<>();
            Optional<String> obstacle = obstacle(controller, brokerId, brokerEpoch);
            if (obstacle.isEmpty()) {
                controller.replicationControl().handleBrokerFenced(brokerId, records);
                controller.clusterControl().heartbeatManager().fence(brokerId);
            }
            return ControllerResult.of(records, obstacle);
        });
    }

    private static Optional<String> obstacle(QuorumController controller, int brokerId, long brokerEpoch) {
        ClusterControlManager cluster = controller.clusterControl();
        if (!cluster.isActive(brokerId) || cluster.registration(brokerId).epoch() != brokerEpoch) {
            return Optional.of("its registration has changed meanwhile");
        }
        ReplicationControlManager replication = controller.replicationControl();
        for (var all = replication.brokersToIsrs().partitionsWithBrokerInIsr(brokerId); all.hasNext(); ) {
            var one = all.next();
            if (replication.getPartition(one.topicId(), one.partitionId()).isr.length == 1) {
                return Optional.of("it is the last in-sync replica of a partition");
            }
        }
        return Optional.empty();
    }
}
