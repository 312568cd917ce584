package io.gregor.handlers.admin;

import io.gregor.api.Request;
import io.gregor.handlers.admin.internal.NewPartitions;
import io.gregor.handlers.admin.journal.RecordedForwarding;
import io.gregor.internal.broker.Forwarding;
import io.gregor.internal.dispatch.Authorization;
import io.gregor.internal.metadata.ServedMetadata;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.storage.Logs;
import io.gregor.shared.room.LogRoom;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Forwards the requests that create partitions, unless this broker has no room for its share of them. Immutable. */
@Component(service = PartitionRoom.class)
public final class PartitionRoom {
    private final int brokerId;
    private final Forwarding forwarding;
    private final ServedMetadata metadata;
    private final Authorization authorization;
    private final Logs logs;

    @Activate
    public PartitionRoom(
            @Reference NodeConfig node,
            @Reference(service = RecordedForwarding.class) Forwarding forwarding,
            @Reference(target = "(role=broker)") ServedMetadata metadata,
            @Reference(target = "(role=broker)") Authorization authorization,
            @Reference Logs logs) {
        this.brokerId = node.nodeId();
        this.forwarding = forwarding;
        this.metadata = metadata;
        this.authorization = authorization;
        this.logs = logs;
    }

    void forwardIfItFits(Request request, UnaryOperator<NewPartitions> count) {
        forwardIfItFits(request, count, to -> to.forward(request));
    }

    void forwardIfItFits(Request request, UnaryOperator<NewPartitions> count, Consumer<Forwarding> forward) {
        try {
            count.apply(new NewPartitions(brokerId, metadata.image(), authorization, request.context()))
                    .requireRoom(() -> LogRoom.beside(logs.manager()));
        } catch (PolicyViolationException noRoom) {
            request.respondError(noRoom);
            return;
        }
        forward.accept(forwarding);
    }
}
