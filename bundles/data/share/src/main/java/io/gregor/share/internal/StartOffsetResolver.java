package io.gregor.share.internal;

import io.gregor.internal.replication.Replicas;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.coordinator.group.ShareGroupAutoOffsetResetStrategy;
import org.apache.kafka.server.storage.log.FetchIsolation;

/** Resolves {@code share.auto.offset.reset} for a partition that the group has not read yet. Immutable. */
record StartOffsetResolver(Replicas replicas, TopicPartition partition, int leaderEpoch) {
    /** Returns the start offset, which a search in remote storage delays. Throws or fails with the client's error. */
    CompletableFuture<Long> of(ShareGroupAutoOffsetResetStrategy strategy) {
        return switch (strategy.type()) {
            case EARLIEST -> CompletableFuture.completedFuture(at(ListOffsetsRequest.EARLIEST_TIMESTAMP));
            case LATEST -> CompletableFuture.completedFuture(at(ListOffsetsRequest.LATEST_TIMESTAMP));
            case BY_DURATION -> search(strategy.timestamp()).thenApply(this::foundOrLatest);
        };
    }

    private CompletableFuture<ListOffsetsPartitionResponse> search(long timestamp) {
        CompletableFuture<ListOffsetsPartitionResponse> found = new CompletableFuture<>();
        replicas.findOffsets(
                List.of(new Replicas.OffsetQuery(partition, timestamp, leaderEpoch)),
                FetchIsolation.HIGH_WATERMARK,
                true,
                ApiKeys.LIST_OFFSETS.latestVersion(),
                0,
                topics -> found.complete(topics.iterator().next().partitions().get(0)));
        return found;
    }

    /** A share consumer retries after OFFSET_NOT_AVAILABLE, but does not expect REQUEST_TIMED_OUT for a partition. */
    private long foundOrLatest(ListOffsetsPartitionResponse found) {
        Errors error = Errors.forCode(found.errorCode());
        if (error != Errors.NONE) {
            throw (error == Errors.REQUEST_TIMED_OUT ? Errors.OFFSET_NOT_AVAILABLE : error)
                    .exception("partition=" + partition + " could not be searched by time: error=" + error);
        }
        return found.offset() < 0 ? at(ListOffsetsRequest.LATEST_TIMESTAMP) : found.offset();
    }

    private long at(long timestamp) {
        return replicas.offsetForTimestamp(partition, timestamp, FetchIsolation.HIGH_WATERMARK, leaderEpoch, true)
                .offset();
    }
}
