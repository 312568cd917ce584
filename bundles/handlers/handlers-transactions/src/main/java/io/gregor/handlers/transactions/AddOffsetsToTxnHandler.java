package io.gregor.handlers.transactions;

import io.gregor.api.Request;
import io.gregor.api.RequestHandler;
import io.gregor.api.ServesApi;
import io.gregor.handlers.transactions.internal.CommittableOffsets;
import io.gregor.handlers.transactions.internal.ProducerFencedError;
import io.gregor.internal.dispatch.Authorization;
import io.gregor.internal.transactions.TransactionCoordinator;
import io.gregor.shared.request.AsyncResponses;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddOffsetsToTxnResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AddOffsetsToTxnRequest;
import org.apache.kafka.common.utils.internals.ProducerIdAndEpoch;
import org.apache.kafka.coordinator.group.GroupCoordinator;
import org.apache.kafka.server.common.TransactionVersion;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** AddOffsetsToTxn: adds a group's partition of the offsets topic to a transaction. Shared: handler threads. */
@Component
@ServesApi(api_key = 25, api_brief = true)
public final class AddOffsetsToTxnHandler implements RequestHandler {
    private static final int FENCED_SINCE = 2;

    private final TransactionCoordinator coordinator;
    private final GroupCoordinator groups;
    private final Authorization authorization;

    @Activate
    public AddOffsetsToTxnHandler(
            @Reference(target = "(role=broker)") TransactionCoordinator coordinator,
            @Reference(target = "(role=broker)") GroupCoordinator groups,
            @Reference(target = "(role=broker)") Authorization authorization) {
        this.coordinator = coordinator;
        this.groups = groups;
        this.authorization = authorization;
    }

    @Override
    public void handle(Request request) {
        AddOffsetsToTxnRequestData data =
                request.body(AddOffsetsToTxnRequest.class).data();
        Errors refusal =
                CommittableOffsets.refusal(authorization, request.context(), data.transactionalId(), data.groupId());
        if (refusal != Errors.NONE) {
            request.respondError(refusal.exception());
            return;
        }
        TopicPartition offsets =
                new TopicPartition(Topic.GROUP_METADATA_TOPIC_NAME, groups.partitionFor(data.groupId()));
        AsyncResponses.sendMessage(
                request,
                coordinator.addPartitions(
                        data.transactionalId(),
                        new ProducerIdAndEpoch(data.producerId(), data.producerEpoch()),
                        List.of(offsets),
                        TransactionVersion.TV_0),
                error -> new AddOffsetsToTxnResponseData()
                        .setErrorCode(ProducerFencedError.since(FENCED_SINCE, request.apiVersion(), error)
                                .code()));
    }
}
