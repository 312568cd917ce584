package io.gregor.broker.internal;

import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.requests.CreateTopicsRequest;
import org.apache.kafka.common.requests.CreateTopicsResponse;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.server.TopicCreator;

/**
 * Completes a topic creation only when this broker's image contains the topics. While a creation is in flight, further
 * requests for the topics do not start another one. This matters because a client that finds no coordinator retries
 * several hundred times a second. Immutable.
 */
record MetadataAwaitingTopicCreator(TopicCreator controller, MetadataBarrier barrier) implements TopicCreator {
    @Override
    public CompletableFuture<CreateTopicsResponse> createTopicWithPrincipal(
            RequestContext client, CreateTopicsRequest.Builder request) {
        return whenApplied(request, controller.createTopicWithPrincipal(client, request));
    }

    @Override
    public CompletableFuture<CreateTopicsResponse> createTopicWithoutPrincipal(CreateTopicsRequest.Builder request) {
        return whenApplied(request, controller.createTopicWithoutPrincipal(request));
    }

    private CompletableFuture<CreateTopicsResponse> whenApplied(
            CreateTopicsRequest.Builder request, CompletableFuture<CreateTopicsResponse> creation) {
        return creation.thenCompose(
                response -> barrier.after(request.build(), response).thenApply(served -> response));
    }
}
