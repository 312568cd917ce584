package io.gregor.handlers.admin;

import io.gregor.api.Request;
import io.gregor.api.RequestHandler;
import io.gregor.api.ServesApi;
import io.gregor.internal.dispatch.Authorization;
import io.gregor.internal.replication.LogDirMoves;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.AlterReplicaLogDirsResponseData;
import org.apache.kafka.common.message.AlterReplicaLogDirsResponseData.AlterReplicaLogDirPartitionResult;
import org.apache.kafka.common.message.AlterReplicaLogDirsResponseData.AlterReplicaLogDirTopicResult;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AlterReplicaLogDirsRequest;
import org.apache.kafka.common.requests.AlterReplicaLogDirsResponse;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourceType;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** AlterReplicaLogDirs: moves replicas between the log directories of this broker (KIP-113). Immutable. */
@Component
@ServesApi(api_key = 34)
public final class AlterReplicaLogDirsHandler implements RequestHandler {
    private final Authorization authorization;
    private final LogDirMoves moves;

    @Activate
    public AlterReplicaLogDirsHandler(
            @Reference(target = "(role=broker)") Authorization authorization, @Reference LogDirMoves moves) {
        this.authorization = authorization;
        this.moves = moves;
    }

    @Override
    public void handle(Request request) {
        AlterReplicaLogDirsRequest body = request.body(AlterReplicaLogDirsRequest.class);
        if (authorization.isAllowed(
                request.context(), AclOperation.ALTER, ResourceType.CLUSTER, Resource.CLUSTER_NAME)) {
            request.respond(response(moves.alter(body.partitionDirs())));
        } else {
            request.respond(body.getErrorResponse(0, Errors.CLUSTER_AUTHORIZATION_FAILED.exception()));
        }
    }

    private static AlterReplicaLogDirsResponse response(Map<TopicPartition, Errors> outcomes) {
        Map<String, AlterReplicaLogDirTopicResult> topics = new LinkedHashMap<>();
        outcomes.forEach((partition, error) -> topics.computeIfAbsent(
                        partition.topic(), name -> new AlterReplicaLogDirTopicResult().setTopicName(name))
                .partitions()
                .add(new AlterReplicaLogDirPartitionResult()
                        .setPartitionIndex(partition.partition())
                        .setErrorCode(error.code())));
        return new AlterReplicaLogDirsResponse(
                new AlterReplicaLogDirsResponseData().setResults(List.copyOf(topics.values())));
    }
}
