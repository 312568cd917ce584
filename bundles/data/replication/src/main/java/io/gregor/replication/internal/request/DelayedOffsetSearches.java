package io.gregor.replication.internal.request;

import java.util.Collection;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsTopicResponse;
import org.apache.kafka.server.purgatory.DelayedRemoteListOffsets;
import org.apache.kafka.server.purgatory.ListOffsetsPartitionStatus;

/**
 * A ListOffsets request that waits for searches in remote segments. Shared: any thread, under the operation's lock.
 *
 * <p>Kafka's operation asks twice whether a search is done: first to take its result, then to end the wait. A search
 * that ends in between would get REQUEST_TIMED_OUT, so this one takes the results once more before it responds.
 *
 * <p>At the timeout, Kafka's operation interrupts the searches. One that has gone on into the local log would close a
 * segment for all threads, so this one cancels them first, without an interrupt.
 */
final class DelayedOffsetSearches extends DelayedRemoteListOffsets {
    private final Collection<ListOffsetsPartitionStatus> searches;

    DelayedOffsetSearches(
            long waitMs,
            short version,
            Map<TopicPartition, ListOffsetsPartitionStatus> found,
            Consumer<TopicPartition> requirePartition,
            Consumer<Collection<ListOffsetsTopicResponse>> done) {
        super(waitMs, version, found, requirePartition, done);
        this.searches = found.values();
    }

    @Override
    public void onComplete() {
        tryComplete();
        super.onComplete();
    }

    @Override
    public void onExpiration() {
        for (ListOffsetsPartitionStatus search : searches) {
            search.futureHolderOpt().ifPresent(holder -> holder.jobFuture().cancel(false));
        }
        super.onExpiration();
    }
}
