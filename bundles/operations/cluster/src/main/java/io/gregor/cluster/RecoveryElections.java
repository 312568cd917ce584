package io.gregor.cluster;

import io.gregor.cluster.internal.recovery.LogEnds;
import io.gregor.internal.cluster.PeerOperation;
import io.gregor.internal.node.Configurations;
import io.gregor.shared.metadata.Recovery;
import io.gregor.shared.payload.JsonPayload;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.controller.Controller;
import org.apache.kafka.controller.ControllerWrite;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Reference;

/** Takes the reports of {@link RecoveryReports} at the active controller, and elects each partition whose replicas have all reported. Shared: any thread. */
@Component(
        configurationPid = Configurations.CONTROLLER,
        configurationPolicy = ConfigurationPolicy.REQUIRE,
        immediate = true,
        property = PeerOperation.NAME + "=" + LogEnds.OPERATION)
public final class RecoveryElections implements PeerOperation {
    /** The broker repeats its report, so the further partitions come with the next write. */
    private static final int MOST_IN_A_WRITE = 5_000;

    private final LogEnds ends = new LogEnds();
    private final Controller controller;

    /** Called by Declarative Services. */
    @Activate
    public RecoveryElections(@Reference Controller controller) {
        this.controller = controller;
    }

    /** Whoever may call a controller as a node can change an ISR anyway. */
    @Override
    public boolean needsSecret(String operation) {
        return false;
    }

    @Override
    public CompletableFuture<byte[]> run(String operation, int callerId, byte[] payload) {
        LogEnds.Report report = JsonPayload.read(payload, LogEnds.Report.class);
        List<Uuid> topicIds = report.ends().stream()
                .map(end -> Uuid.fromString(end.topicId()))
                .toList();
        return ControllerWrite.run(controller, "electAfterRecovery", OptionalLong.empty(), write -> {
            ends.add(callerId, report);
            for (int i = 0; i < topicIds.size() && write.records().size() < MOST_IN_A_WRITE; i++) {
                election(write, topicIds.get(i), report.ends().get(i)).ifPresent(write.records()::add);
            }
            return new byte[0];
        });
    }

    /** The other replicas join the ISR as any follower does. */
    private Optional<ApiMessageAndVersion> election(ControllerWrite write, Uuid topicId, LogEnds.End end) {
        return write.partition(topicId, end.partition())
                .filter(Recovery::waits)
                .flatMap(partition -> ends.leader(end, partition, write::broker))
                .map(leader -> new PartitionChangeRecord()
                        .setTopicId(topicId)
                        .setPartitionId(end.partition())
                        .setLeader(leader)
                        .setIsr(List.of(leader)))
                .map(change -> new ApiMessageAndVersion(change, PartitionChangeRecord.LOWEST_SUPPORTED_VERSION));
    }
}
