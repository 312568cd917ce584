package io.gregor.broker.internal;

import io.gregor.internal.metadata.ServedMetadata;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.CreatePartitionsRequest;
import org.apache.kafka.common.requests.CreateTopicsRequest;
import org.apache.kafka.common.requests.DeleteTopicsRequest;

/**
 * Waits until this broker serves all metadata that is committed now. The controller responds only after it has
 * committed a change, so this covers every kind of change. Immutable.
 *
 * <p>The futures never fail. They also complete at a timeout, because the change is stored in any case.
 *
 * @param served the metadata that handlers respond from
 * @param highWatermark reads the high watermark of the metadata log
 */
public record MetadataBarrier(ServedMetadata served, Supplier<CompletableFuture<Long>> highWatermark) {
    /** Half of a client's default {@code request.timeout.ms}. */
    private static final long DEFAULT_TIMEOUT_MS = 15_000;

    /** Completes when the served image has reached the current high watermark. */
    public CompletableFuture<Void> caughtUp() {
        return caughtUp(DEFAULT_TIMEOUT_MS);
    }

    /**
     * Completes when the controller's response may go to the client. An error waits too: a client that receives
     * TOPIC_ALREADY_EXISTS expects to find the topic.
     */
    CompletableFuture<Void> after(AbstractRequest request, AbstractResponse response) {
        boolean isRead =
                request.apiKey() == ApiKeys.DESCRIBE_QUORUM || request.apiKey() == ApiKeys.LIST_PARTITION_REASSIGNMENTS;
        return isRead || response.errorCounts().containsKey(Errors.REQUEST_TIMED_OUT)
                ? CompletableFuture.completedFuture(null)
                : caughtUp(timeoutMs(request));
    }

    private CompletableFuture<Void> caughtUp(long timeoutMs) {
        return highWatermark
                .get()
                .thenCompose(end -> served.await(image -> image.offset() >= end - 1, timeoutMs))
                .orTimeout(timeoutMs, TimeUnit.MILLISECONDS)
                .exceptionally(late -> null);
    }

    /** Creating and deleting logs can take long, so these requests set their own limit. */
    private static long timeoutMs(AbstractRequest request) {
        if (request instanceof CreateTopicsRequest create) {
            return create.data().timeoutMs();
        }
        if (request instanceof CreatePartitionsRequest create) {
            return create.data().timeoutMs();
        }
        if (request instanceof DeleteTopicsRequest delete) {
            return delete.data().timeoutMs();
        }
        return DEFAULT_TIMEOUT_MS;
    }
}
