package io.gregor.cluster.internal.call;

import static io.gregor.shared.authorization.AuthorizableContexts.withKafkaApi;

import io.gregor.api.Request;
import io.gregor.internal.cluster.PeerException;
import io.gregor.internal.cluster.PeerException.Kind;
import io.gregor.internal.cluster.PeerOperation;
import io.gregor.internal.dispatch.Authorization;
import io.gregor.internal.node.NodeIdentity;
import java.nio.BufferUnderflowException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.utils.Utils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks the calls that reach this node and runs their operations. Shared: any thread. */
public record CallReceiver(NodeIdentity self, ClusterSecret secret, Operations operations, Executor threads) {
    private static final Logger LOGGER = LoggerFactory.getLogger(CallReceiver.class);

    /** Takes a call from the network. Other listeners than those between nodes treat the API key as unknown. */
    public void receive(Request request, Authorization authorization) {
        RequestContext who = withKafkaApi(request.context(), ApiKeys.ENVELOPE);
        if (!who.fromPrivilegedListener) {
            request.closeConnection();
            return;
        }
        Optional<PeerException> refusal = lacking(AclOperation.CLUSTER_ACTION, who, authorization);
        if (refusal.isPresent()) {
            fail(request, refusal.get());
            return;
        }
        Call call;
        try {
            call = Call.parse(request.bodyBytes());
        } catch (BufferUnderflowException malformed) {
            LOGGER.debug("connection is closed, its call is cut short: connection={}", who.connectionId);
            request.closeConnection();
            return;
        }
        request.releaseBody();
        if (call.operation().equals(Call.PRINCIPAL)) {
            request.respondBytes(Reply.done(Utils.utf8(who.principal.toString())));
            return;
        }
        var _ = start(call, operation -> check(operation, call, who, authorization))
                .thenApply(Reply::done)
                .whenComplete((reply, fault) -> {
                    if (fault == null) {
                        request.respondBytes(reply);
                    } else {
                        fail(
                                request,
                                Errors.maybeUnwrapException(fault) instanceof PeerException known
                                        ? known
                                        : failed(fault));
                    }
                });
    }

    /** Checks what an operation needs from another node besides CLUSTER_ACTION. Returns the cipher of a sealed call. */
    private Optional<SealedCall> check(
            PeerOperation operation, Call call, RequestContext who, Authorization authorization) {
        Optional<SealedCall> cipher = Optional.empty();
        if (SealedCall.isNeeded(call)) {
            cipher = Optional.of(new SealedCall(secret.check(call), call.nonce()));
        } else if (operation.needsSecret(call.operation())) {
            secret.check(call);
        }
        if (operation.needsAlterConfigs(call.operation())) {
            lacking(AclOperation.ALTER_CONFIGS, who, authorization).ifPresent(refusal -> {
                throw refusal;
            });
        }
        return cipher;
    }

    private Optional<PeerException> lacking(AclOperation right, RequestContext who, Authorization authorization) {
        return authorization.isAllowed(who, right, ResourceType.CLUSTER, Resource.CLUSTER_NAME)
                ? Optional.empty()
                : Optional.of(new PeerException(
                        Kind.REFUSED,
                        self.nodeId(),
                        "principal=" + who.principal + " lacks " + right
                                + " on the cluster: add the ACL, or add the principal to super.users"));
    }

    /** Runs a call of this node itself, which needs no right and no secret. */
    CompletableFuture<byte[]> startLocal(Call call) {
        return start(call, operation -> Optional.empty());
    }

    /** Runs a call on a thread of its own, unless the check throws. */
    private CompletableFuture<byte[]> start(Call call, Function<PeerOperation, Optional<SealedCall>> check) {
        return CompletableFuture.completedFuture(call).thenComposeAsync(taken -> run(taken, check), threads);
    }

    private CompletableFuture<byte[]> run(Call call, Function<PeerOperation, Optional<SealedCall>> check) {
        if (call.targetId() != self.nodeId() || !call.clusterId().equals(self.clusterId())) {
            throw new PeerException(
                    Kind.REFUSED,
                    call.targetId(),
                    "its address belongs to node.id=" + self.nodeId() + " of cluster.id=" + self.clusterId()
                            + ": check advertised.listeners");
        }
        if (call.operation().equals(Call.NONCE)) {
            return CompletableFuture.completedFuture(Utils.utf8(secret.issueNonce()));
        }
        Operations.Lease lease = operations
                .find(call.operation())
                .orElseThrow(() -> new PeerException(
                        Kind.UNSUPPORTED,
                        self.nodeId(),
                        "operation=" + call.operation()
                                + " is not offered: the node starts, stops or runs another release"));
        return CompletableFuture.completedFuture(lease.operation())
                .thenCompose(operation -> check.apply(operation)
                        .map(cipher -> invoke(operation, cipher.open(call))
                                .thenApply(result -> cipher.sealResult(call, result)))
                        .orElseGet(() -> invoke(operation, call)))
                .whenComplete((result, fault) -> lease.release().run());
    }

    /** Whatever the operation throws counts as its failure, even the refusal of a call that it has made itself. */
    private CompletableFuture<byte[]> invoke(PeerOperation operation, Call call) {
        return CompletableFuture.completedFuture(Utils.toArray(call.payload()))
                .thenCompose(payload -> operation.run(call.operation(), call.callerId(), payload))
                .exceptionallyCompose(fault -> {
                    LOGGER.debug("operation failed: operation={} caller={}", call.operation(), call.callerId(), fault);
                    return CompletableFuture.failedFuture(failed(fault));
                });
    }

    private PeerException failed(Throwable fault) {
        return new PeerException(Kind.FAILED, self.nodeId(), Reply.reason(fault));
    }

    private static void fail(Request request, PeerException fault) {
        Errors counted = fault.kind() == Kind.REFUSED ? Errors.CLUSTER_AUTHORIZATION_FAILED : Errors.INVALID_REQUEST;
        request.respondBytes(Reply.failed(fault), Map.of(counted, 1));
    }
}
