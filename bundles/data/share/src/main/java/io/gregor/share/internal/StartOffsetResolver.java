package io.gregor.share.internal;

import io.gregor.internal.replication.Replicas;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.coordinator.group.ShareGroupAutoOffsetResetStrategy;
import org.apache.kafka.server.storage.log.FetchIsolation;

/** Resolves {@code share.auto.offset.reset} for a partition that the group has not read yet. Immutable. */
record StartOffsetResolver(Replicas replicas, TopicPartition partition, int leaderEpoch) {
    /** Returns the start offset, or throws the error for the client. */
    long of(ShareGroupAutoOffsetResetStrategy strategy) {
        return switch (strategy.type()) {
            case EARLIEST -> at(ListOffsetsRequest.EARLIEST_TIMESTAMP);
            case LATEST -> at(ListOffsetsRequest.LATEST_TIMESTAMP);
            case BY_DURATION -> {
                long found = at(strategy.timestamp());
                yield found < 0 ? at(ListOffsetsRequest.LATEST_TIMESTAMP) : found;
            }
        };
    }

    private long at(long timestamp) {
        return replicas.offsetForTimestamp(partition, timestamp, FetchIsolation.HIGH_WATERMARK, leaderEpoch, true)
                .offset();
    }
}
