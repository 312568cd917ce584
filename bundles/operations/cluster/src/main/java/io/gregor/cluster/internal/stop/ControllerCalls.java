package io.gregor.cluster.internal.stop;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.gregor.internal.metadata.ControllerChannels;
import io.gregor.internal.node.EngineThread;
import io.gregor.internal.node.Role;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.ClientResponse;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.DescribeQuorumResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.DescribeQuorumRequest;
import org.apache.kafka.common.requests.DescribeQuorumResponse;
import org.apache.kafka.common.requests.ElectLeadersRequest;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.server.common.ControllerRequestCompletionHandler;
import org.apache.kafka.server.common.NodeToControllerChannelManager;
import org.jspecify.annotations.Nullable;

/**
 * Asks the active controller, and blocks. A failure is an {@link IllegalStateException} for the operator. Shared: any
 * thread; the calls take turns, because two channels would have the same metrics.
 */
public final class ControllerCalls {
    private static final int LIMIT_MS = 5_000;

    private final ControllerChannels channels;
    private final Executor expiry;

    @GuardedBy("this")
    private @Nullable NodeToControllerChannelManager open;

    /** Calls share a channel until one fails, or until {@code expiry} runs the task that it got at the opening. */
    public ControllerCalls(ControllerChannels channels, Executor expiry) {
        this.channels = channels;
        this.expiry = expiry;
    }

    /** Describes the metadata log and its voters, over a channel of this role. */
    public PartitionData quorum(Role role) {
        var request = new DescribeQuorumRequest.Builder(
                DescribeQuorumRequest.singletonRequest(Topic.CLUSTER_METADATA_TOPIC_PARTITION));
        DescribeQuorumResponse response = (DescribeQuorumResponse) ask(role, request, AclOperation.DESCRIBE);
        return response.data().topics().get(0).partitions().get(0);
    }

    /** Needs the broker role. */
    public void electPreferred(List<TopicPartition> partitions) {
        ask(
                Role.BROKER,
                new ElectLeadersRequest.Builder(ElectionType.PREFERRED, partitions, LIMIT_MS),
                AclOperation.ALTER);
    }

    /** Closes the channel, if one is open. */
    public synchronized void release() {
        NodeToControllerChannelManager last = open;
        open = null;
        if (last != null) {
            Utils.closeQuietly(last::shutdown, "channel to the controller");
        }
    }

    private synchronized NodeToControllerChannelManager channel(Role role) {
        if (open == null) {
            open = EngineThread.call(() -> channels.channel(role, "restart", LIMIT_MS));
            open.start();
            expiry.execute(this::release);
        }
        return open;
    }

    private synchronized AbstractResponse ask(Role role, AbstractRequest.Builder<?> request, AclOperation right) {
        try {
            return checked(
                    send(role, request).orElseThrow(() -> new IllegalStateException("no controller answers")), right);
        } catch (RuntimeException failed) {
            // The channel would stay with a former leader that refuses DescribeQuorum.
            release();
            throw failed;
        }
    }

    private static AbstractResponse checked(AbstractResponse response, AclOperation right) {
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
        channel(role).sendRequest(request, new ControllerRequestCompletionHandler() {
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
    }
}
