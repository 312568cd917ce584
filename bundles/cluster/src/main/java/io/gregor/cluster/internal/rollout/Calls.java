package io.gregor.cluster.internal.rollout;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.gregor.internal.cluster.PeerException;
import io.gregor.internal.cluster.Peers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.Errors;

/** Sends calls to nodes, as JSON. Immutable. */
record Calls(Peers peers) {
    /** Two attempts of this length fit into a lease. */
    private static final Duration BRIEF = Duration.ofSeconds(8);

    private static final Duration LONG = Duration.ofSeconds(60);

    /** Loaded by the first rollout, not by the start of the node. */
    private static final class Json {
        static final ObjectMapper MAPPER = new ObjectMapper(JsonFactory.builder()
                        .streamReadConstraints(StreamReadConstraints.builder()
                                .maxStringLength(Integer.MAX_VALUE)
                                .build())
                        .build())
                .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
    }

    /** Steps that can be repeated get a second attempt, because a closed connection is no lost node. */
    CompletableFuture<Reply> send(int node, Call call) {
        return switch (call.step()) {
            case PREPARE, BEGIN, ABORT, EXPIRE -> once(node, call, LONG);
            case STATUS -> once(node, call, BRIEF);
            case KEEP -> twice(node, call, LONG);
            case POLL, END -> twice(node, call, BRIEF);
        };
    }

    Map<Integer, CompletableFuture<Reply>> sendAll(Collection<Integer> nodes, Call call) {
        Map<Integer, CompletableFuture<Reply>> replies = new TreeMap<>();
        nodes.forEach(node -> replies.put(node, send(node, call)));
        return replies;
    }

    /** Waits for the status of each node. That of a node without a reply has no rollout, and gives the reason. */
    Map<Integer, Status> statuses(Collection<Integer> nodes, Call call) {
        Map<Integer, Status> all = new TreeMap<>();
        sendAll(nodes, call)
                .forEach((node, reply) -> all.put(
                        node,
                        reply.thenApply(Reply::status)
                                .exceptionally(fault -> Status.NONE.with("unknown: "
                                        + (cause(fault) instanceof PeerException failed
                                                ? failed.reason()
                                                : reason(fault))))
                                .join()));
        return all;
    }

    private CompletableFuture<Reply> twice(int node, Call call, Duration timeout) {
        return once(node, call, timeout)
                .exceptionallyCompose(fault ->
                        isUnreachable(fault) ? once(node, call, timeout) : CompletableFuture.failedFuture(fault));
    }

    private CompletableFuture<Reply> once(int node, Call call, Duration timeout) {
        return peers.callWithSecret(node, NodeRollouts.OPERATION, write(call), timeout)
                .thenApply(bytes -> read(bytes, Reply.class));
    }

    static boolean isUnreachable(Throwable fault) {
        return cause(fault) instanceof PeerException failed && failed.kind() == PeerException.Kind.UNREACHABLE;
    }

    static String reason(Throwable fault) {
        return Objects.toString(cause(fault).getMessage(), cause(fault).toString());
    }

    private static Throwable cause(Throwable fault) {
        return Errors.maybeUnwrapException(fault);
    }

    static byte[] write(Object message) {
        try {
            return Json.MAPPER.writeValueAsBytes(message);
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
    }

    static <T> T read(byte[] bytes, Class<T> type) {
        try {
            T message = Json.MAPPER.readValue(bytes, type);
            if (message == null) {
                throw new IOException("the message of a rollout is null");
            }
            return message;
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
    }
}
