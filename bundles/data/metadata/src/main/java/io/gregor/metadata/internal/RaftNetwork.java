package io.gregor.metadata.internal;

import io.gregor.metadata.internal.role.EarlyElection;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.apache.kafka.common.message.VoteRequestData;
import org.apache.kafka.common.message.VoteResponseData;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.raft.KafkaNetworkChannel;
import org.apache.kafka.raft.NetworkChannel;
import org.apache.kafka.raft.RaftLog;
import org.apache.kafka.raft.RaftRequest;
import org.apache.kafka.raft.RaftResponse;
import org.apache.kafka.raft.RaftUtil;

/**
 * Raft's channel to other nodes, for as long as one version of this bundle serves. When it closes, its requests fail, so
 * that Raft repeats them over the next one without waiting for a timeout. Shared: any thread.
 */
final class RaftNetwork implements NetworkChannel {
    private final KafkaNetworkChannel kafka;
    private final FailedFetches channel;
    private final RivalSearch rivals;
    private final OutgoingSecurity security;
    private final Predicate<ApiMessage> namesRival;
    private final Set<Runnable> failures = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean isClosed = new AtomicBoolean();

    /** Starts the channel's thread. Closing it closes {@code security} too. A response that names a rival leader looks to Raft like a failure. */
    RaftNetwork(
            RaftChannel.Opened opened,
            RaftLog log,
            OwnQuorum quorum,
            ServerCheck.Self self,
            OutgoingSecurity security,
            Predicate<ApiMessage> namesRival) {
        this.namesRival = namesRival;
        this.kafka = opened.channel();
        NetworkChannel checked = new LeaderCheck(kafka, log, quorum, Time.SYSTEM);
        this.channel = new FailedFetches(
                new BootstrapFallback(new ServerCheck(checked, opened.client()::versions, self), quorum::voters));
        this.rivals = new RivalSearch(checked, quorum);
        this.security = security;
        kafka.start();
    }

    /** The search uses this channel without substitutes for bootstrap servers, and with the responses of other clusters. */
    RivalSearch rivals() {
        return rivals;
    }

    EarlyElection.Leaders leaders() {
        return channel;
    }

    @Override
    public CompletionStage<RaftResponse.Inbound> send(RaftRequest.Outbound request) {
        CompletableFuture<RaftResponse.Inbound> response = new CompletableFuture<>();
        Runnable failure = () -> response.complete(new RaftResponse.Inbound(
                request.correlationId(),
                RaftUtil.errorResponse(ApiKeys.forId(request.data().apiKey()), Errors.BROKER_NOT_AVAILABLE),
                request.destination()));
        failures.add(failure);
        if (isClosed.get()) {
            failure.run();
        } else {
            channel.send(request)
                    .thenCompose(received -> searched(request, received))
                    .whenComplete((received, fault) -> {
                        if (fault != null) {
                            response.completeExceptionally(fault);
                        } else if (namesRival.test(received.data())) {
                            failure.run();
                        } else {
                            response.complete(received);
                        }
                    });
        }
        return response.whenComplete((received, fault) -> failures.remove(failure));
    }

    private CompletionStage<RaftResponse.Inbound> searched(
            RaftRequest.Outbound request, RaftResponse.Inbound response) {
        return request.data() instanceof VoteRequestData vote
                        && response.data() instanceof VoteResponseData answer
                        && answer.errorCode() == Errors.BROKER_NOT_AVAILABLE.code()
                ? rivals.withLaterLeader(vote, response)
                : CompletableFuture.completedFuture(response);
    }

    @Override
    public int newCorrelationId() {
        return channel.newCorrelationId();
    }

    @Override
    public ListenerName listenerName() {
        return channel.listenerName();
    }

    @Override
    public void close() {
        if (!isClosed.getAndSet(true)) {
            Utils.closeQuietly(kafka, "network channel");
            failures.forEach(Runnable::run);
            security.close();
        }
    }
}
