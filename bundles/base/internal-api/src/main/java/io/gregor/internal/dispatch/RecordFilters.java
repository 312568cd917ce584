package io.gregor.internal.dispatch;

import io.gregor.api.records.WriteOutcome;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.FetchResponseData.AbortedTransaction;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.storage.internals.log.RecordValidationException;
import org.jspecify.annotations.Nullable;

/** The record filters of one Produce, Fetch or ShareFetch request. Handed from thread to thread with the request. */
public interface RecordFilters {

    /** A request of dispatch. */
    interface Source {
        /** The filters by the topics' settings in this image; null if no topic has or needs one. */
        @Nullable
        RecordFilters recordFilters(MetadataImage image);

        /**
         * Runs work after a pause that keeps a consumer from spinning which gets no further. Any thread.
         *
         * @param maxWaitMs the pause ends at the latest so long after the request was received
         */
        void afterBackoff(int maxWaitMs, Runnable work);

        /**
         * Reserves heap for a copy of a topic's records, until the response is written. Returns the bytes that the copy
         * may have, from 0 to the wanted ones.
         */
        int reserveHeap(String topic, int wantedBytes);
    }

    /** The last of some offsets for which a consumer gets no record, and the leader epoch of its batch. */
    record GapEnd(long lastOffset, int leaderEpoch) {}

    /**
     * The records of a partition, before or after the filters.
     *
     * @param aborted the transactions that the consumer skips
     * @param refusal why the records must not be stored or sent
     * @param gapEnd where a filtered read has ended, if that is behind its last batch
     * @param watcher null unless a filter has asked for the outcome of a write
     */
    record Batches(
            TopicPartition partition,
            Records records,
            List<AbortedTransaction> aborted,
            @Nullable RecordValidationException refusal,
            boolean hasGaps,
            @Nullable GapEnd gapEnd,
            @Nullable Consumer<CompletionStage<WriteOutcome>> watcher) {
        /** Records of which no written one was dropped. */
        public Batches(
                TopicPartition partition,
                Records records,
                List<AbortedTransaction> aborted,
                @Nullable RecordValidationException refusal) {
            this(partition, records, aborted, refusal, false, null, null);
        }
    }

    /** The filters as they judge the user for whom a broker fetches. */
    default RecordFilters readBy(RequestContext reader) {
        return this;
    }

    /**
     * The filters as they judge the client for whom a broker appends.
     *
     * @param firstFilter the name of the filter at which the records begin, or empty; a topic without it is not served
     */
    default RecordFilters writtenBy(RequestContext writer, String firstFilter) {
        return this;
    }

    /** Whether the records of a topic in the image must pass {@link #filter}. */
    boolean covers(String topic);

    /** Like {@link #covers}, but also true if only other clients than that of the request pass a filter. */
    default boolean coversAnyClient(String topic) {
        return covers(topic);
    }

    /** A list that stays equal while the client passes the same filters on this topic, with the same settings. */
    default List<?> rulesOf(String topic) {
        return List.of();
    }

    /** Whether a processor may run the topic's filters. */
    boolean areBrief(String topic);

    /** Whether {@link #filter} would refuse all records of the topic, because a filter is missing or out. */
    boolean isUnavailable(String topic);

    /**
     * Runs the filters. Call it in the handler's call or in {@code Request.later}, where {@code done} then runs too. It
     * gets the partitions in the same order. Filtered reads may end earlier, or be empty.
     */
    void filter(List<Batches> partitions, Consumer<List<Batches>> done);

    /** Like {@link #filter}, with the first offsets that a consumer wants. It can then get a large batch in parts. */
    default void filterFrom(Map<TopicPartition, Long> offsets, List<Batches> partitions, Consumer<List<Batches>> done) {
        filter(partitions, done);
    }

    /** Lets go of filtered records by this brief work, once the response is written or dropped. Call it before responding. */
    default void afterResponse(Runnable work) {}
}
