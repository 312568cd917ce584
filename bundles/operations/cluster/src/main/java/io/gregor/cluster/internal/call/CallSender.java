package io.gregor.cluster.internal.call;

import io.gregor.internal.cluster.PeerException;
import io.gregor.internal.cluster.PeerException.Kind;
import io.gregor.shared.peer.Link;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.Iterator;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Utils;

/** Makes each call on a thread and a connection of its own, so that no call waits for another. Shared: any thread. */
public record CallSender(CallReceiver local, Connector connector) {
    /** Connects to other nodes. Shared: any thread. */
    public interface Connector {
        /** Returns a connection that gives up after this time. */
        Link open(int nodeId, Duration timeout) throws IOException;
    }

    /** See {@code Peers.call} and {@code Peers.callWithSecret}. */
    public CompletableFuture<byte[]> send(
            int nodeId, String operation, byte[] payload, Duration timeout, boolean withSecret) {
        Call call = Call.of(local.self(), nodeId, operation, payload);
        CompletableFuture<byte[]> running = nodeId == call.callerId()
                ? local.startLocal(call)
                : CompletableFuture.completedFuture(call)
                        .thenApplyAsync(taken -> exchange(taken, timeout, withSecret), local.threads());
        CompletableFuture<byte[]> outcome = new CompletableFuture<>();
        var _ = running.orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS).whenComplete((result, fault) -> {
            if (fault == null) {
                outcome.complete(result);
            } else if (Errors.maybeUnwrapException(fault) instanceof PeerException known) {
                outcome.completeExceptionally(known);
            } else {
                String reason = fault instanceof TimeoutException ? Link.late(timeout) : Reply.reason(fault);
                outcome.completeExceptionally(new PeerException(Kind.UNREACHABLE, nodeId, reason));
            }
        });
        return outcome;
    }

    /** Returns the principal that a node sees on a connection. Blocks. */
    public String principal(int nodeId, Link link) throws IOException {
        return Utils.utf8(exchange(link, Call.of(local.self(), nodeId, Call.PRINCIPAL, new byte[0])));
    }

    private byte[] exchange(Call call, Duration timeout, boolean withSecret) {
        Iterator<Password> secrets = withSecret ? local.secret().require().iterator() : Collections.emptyIterator();
        try (Link link = connector.open(call.targetId(), timeout)) {
            if (!withSecret) {
                return exchange(link, call);
            }
            try {
                return exchange(link, call, secrets.next());
            } catch (PeerException fault) {
                if (fault.kind() != Kind.REFUSED || !secrets.hasNext()) {
                    throw fault;
                }
                return exchange(link, call, secrets.next()); // the other node may not have the new secret yet
            }
        } catch (IOException fault) {
            throw new CompletionException(fault);
        }
    }

    private byte[] exchange(Link link, Call call, Password secret) throws IOException {
        String nonce = Utils.utf8(exchange(link, Call.of(local.self(), call.targetId(), Call.NONCE, new byte[0])));
        if (!SealedCall.isNeeded(call)) {
            return exchange(link, ClusterSecret.prove(call, nonce, secret));
        }
        SealedCall cipher = new SealedCall(secret, nonce);
        Call sealed = cipher.seal(call);
        return cipher.openResult(sealed, exchange(link, ClusterSecret.prove(sealed, nonce, secret)));
    }

    private static byte[] exchange(Link link, Call call) throws IOException {
        return Reply.result(call.targetId(), link.exchange(call.head(), call.payload()));
    }
}
