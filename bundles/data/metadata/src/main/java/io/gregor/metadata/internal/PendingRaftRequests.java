package io.gregor.metadata.internal;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.BrokerNotAvailableException;

/**
 * Tracks the requests that Raft has not responded to, such as fetches that wait for records. When Raft stops, they fail
 * with an error that makes the sender try another node, so no connection is closed with a request in flight.
 * Shared: any thread.
 *
 * @param <T> the response
 */
final class PendingRaftRequests<T> implements AutoCloseable {
    private final Map<Object, CompletableFuture<T>> waiting = new ConcurrentHashMap<>();
    private volatile boolean isClosed;

    /** Submits a request. The result completes with its response, or fails if Raft stops first. */
    CompletionStage<T> add(Supplier<CompletionStage<T>> request) {
        Object ticket = new Object();
        CompletableFuture<T> response = new CompletableFuture<>();
        waiting.put(ticket, response);
        if (isClosed) {
            end(ticket);
            return response;
        }
        try {
            request.get().whenComplete((value, fault) -> {
                waiting.remove(ticket);
                if (fault == null) {
                    response.complete(value);
                } else {
                    response.completeExceptionally(fault);
                }
            });
        } catch (RuntimeException e) {
            waiting.remove(ticket);
            throw e;
        }
        return response;
    }

    /** Fails all pending and later requests. */
    @Override
    public void close() {
        isClosed = true;
        waiting.keySet().forEach(this::end);
    }

    private void end(Object ticket) {
        CompletableFuture<T> response = waiting.remove(ticket);
        if (response != null) {
            response.completeExceptionally(new BrokerNotAvailableException("this controller is stopping"));
        }
    }
}
