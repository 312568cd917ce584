package io.gregor.cluster.internal.update;

import io.gregor.internal.metadata.ControllerChannels;
import io.gregor.internal.node.EngineThread;
import io.gregor.internal.node.Role;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.ClientResponse;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.DescribeQuorumResponseData.ReplicaState;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.DescribeQuorumRequest;
import org.apache.kafka.common.requests.DescribeQuorumResponse;
import org.apache.kafka.common.requests.ElectLeadersRequest;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.server.common.ControllerRequestCompletionHandler;
import org.apache.kafka.server.common.NodeToControllerChannelManager;

/** Asks the active controller, and blocks. A failure is an {@link IllegalStateException} for the operator. Immutable. */
public record ControllerCalls(ControllerChannels channels) {
    private static final int LIMIT_MS = 5_000;

    /** Needs the controller role. */
    public List<ReplicaState> voters() {
        var request = new DescribeQuorumRequest.Builder(
                DescribeQuorumRequest.singletonRequest(Topic.CLUSTER_METADATA_TOPIC_PARTITION));
        DescribeQuorumResponse response = (DescribeQuorumResponse) ask(Role.CONTROLLER, request, AclOperation.DESCRIBE);
        return response.data().topics().get(0).partitions().get(0).currentVoters();
    }

    /** Needs the broker role. */
    public void electPreferred(List<TopicPartition> partitions) {
        ask(
                Role.BROKER,
                new ElectLeadersRequest.Builder(ElectionType.PREFERRED, partitions, LIMIT_MS),
                AclOperation.ALTER);
    }

    private AbstractResponse ask(Role role, AbstractRequest.Builder<?> request, AclOperation right) {
        AbstractResponse response =
                send(role, request).orElseThrow(() -> new IllegalStateException("no controller answers"));
        for (Errors error : response.errorCounts().keySet()) {
            if (error == Errors.CLUSTER_AUTHORIZATION_FAILED) {
                throw new IllegalStateException(
                        "the node lacks a right; allow its principal " + right + " on the cluster");
            }
            if (error != Errors.NONE && error != Errors.ELECTION_NOT_NEEDED) {
                throw new IllegalStateException("the controller answers error=" + error);
            }
        }
        return response;
    }

    private Optional<AbstractResponse> send(Role role, AbstractRequest.Builder<?> request) {
        CompletableFuture<Optional<AbstractResponse>> answer = new CompletableFuture<>();
        NodeToControllerChannelManager channel = EngineThread.call(() -> channels.channel(role, "restart", LIMIT_MS));
        try {
            channel.start();
            channel.sendRequest(request, new ControllerRequestCompletionHandler() {
                @Override
                public void onComplete(ClientResponse response) {
                    answer.complete(Optional.ofNullable(response.responseBody()));
                }

                @Override
                public void onTimeout() {
                    answer.complete(Optional.empty());
                }
            });
            return answer.completeOnTimeout(Optional.empty(), LIMIT_MS, TimeUnit.MILLISECONDS)
                    .join();
        } finally {
            Utils.closeQuietly(channel::shutdown, "channel to the controller");
        }
    }
}
