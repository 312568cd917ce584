package io.gregor.internal.cluster;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Calls a {@link PeerOperation} on a node of the cluster, including this one. A service of the cluster bundle. A broker
 * can call every node. A node that is only a controller can call the controllers, because it has no settings for the
 * inter-broker listener. Shared: any thread; no method blocks.
 */
public interface Peers {
    /** The API key of all calls: far above Kafka's keys, and below those that plugins may define. */
    short API_KEY = 9_999;

    /**
     * The ending of an operation's name that makes {@link #callWithSecret} encrypt the payload and the result. The result
     * then also proves that the other node knows the secret.
     */
    String SEALED = ".sealed";

    /** The registered nodes and this one, in the order of their ids. */
    List<ClusterNode> nodes();

    /**
     * Runs an operation at most once. Calls are independent of each other and have no order.
     *
     * @param payload must fit into the target's {@code socket.request.max.bytes}
     * @param timeout the limit for the whole call
     * @return the operation's result; fails only with a {@link PeerException}. Do not block in its callbacks.
     */
    CompletableFuture<byte[]> call(int nodeId, String operation, byte[] payload, Duration timeout);

    /**
     * Like {@link #call}, and proves that this node knows {@code gregor.cluster.secret}. The proof covers the request
     * and not the result, unless the operation is {@link #SEALED}. A call to this node needs no secret.
     */
    CompletableFuture<byte[]> callWithSecret(int nodeId, String operation, byte[] payload, Duration timeout);
}
