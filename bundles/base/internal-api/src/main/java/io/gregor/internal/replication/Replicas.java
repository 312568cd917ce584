package io.gregor.internal.replication;

import io.gregor.api.records.WriteOutcome;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.DeleteRecordsResponseData.DeleteRecordsPartitionResult;
import org.apache.kafka.common.message.DescribeProducersResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsTopicResponse;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData.EpochEndOffset;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.FetchMetadata;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.ProduceResponse.PartitionResponse;
import org.apache.kafka.metadata.MetadataCache;
import org.apache.kafka.server.FetchContext;
import org.apache.kafka.server.FetchManager;
import org.apache.kafka.server.LogAppendResult;
import org.apache.kafka.server.common.RequestLocal;
import org.apache.kafka.server.partition.PartitionListener;
import org.apache.kafka.server.purgatory.TopicPartitionOperationKey;
import org.apache.kafka.server.storage.log.FetchIsolation;
import org.apache.kafka.server.storage.log.FetchParams;
import org.apache.kafka.server.storage.log.FetchPartitionData;
import org.apache.kafka.storage.internals.log.AppendOrigin;
import org.apache.kafka.storage.internals.log.RecordValidationException;
import org.apache.kafka.storage.internals.log.RecordValidationStats;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.apache.kafka.storage.internals.log.VerificationGuard;
import org.apache.kafka.storage.log.metrics.BrokerTopicStats;
import org.jspecify.annotations.Nullable;

/**
 * The partitions of this broker. The replication bundle registers this service, with the property {@code role}, after
 * it has applied the first metadata image. Shared: any thread. No method blocks on another node; delayed results go to
 * a callback.
 */
public interface Replicas {
    /**
     * Records for one partition.
     *
     * @param guard the guard of a verified transaction; {@link VerificationGuard#SENTINEL} if nothing was verified
     * @param transactionVersion for a marker, the protocol version of the transaction that it ends; otherwise 0
     * @param refusal a filter's verdict, with which the append fails unless the batch is stored already
     * @param sentBytes the size of the records before any filter
     * @param keyUnchangedSince unless negative, the append fails if a record from this offset on has the same key
     * @param watcher unless null, gets the coming outcome before the append is acknowledged
     */
    record PartitionRecords(
            TopicIdPartition partition,
            MemoryRecords records,
            VerificationGuard guard,
            short transactionVersion,
            @Nullable RecordValidationException refusal,
            boolean hasGaps,
            int sentBytes,
            long keyUnchangedSince,
            @Nullable Consumer<CompletionStage<WriteOutcome>> watcher) {
        /** Records without a condition. */
        public PartitionRecords(
                TopicIdPartition partition,
                MemoryRecords records,
                VerificationGuard guard,
                short transactionVersion,
                @Nullable RecordValidationException refusal,
                boolean hasGaps,
                int sentBytes) {
            this(partition, records, guard, transactionVersion, refusal, hasGaps, sentBytes, -1, null);
        }

        /** Records of the size in which they were sent. */
        public PartitionRecords(
                TopicIdPartition partition,
                MemoryRecords records,
                VerificationGuard guard,
                short transactionVersion,
                @Nullable RecordValidationException refusal,
                boolean hasGaps) {
            this(partition, records, guard, transactionVersion, refusal, hasGaps, records.sizeInBytes());
        }

        /** Records of which no filter has dropped one. */
        public PartitionRecords(
                TopicIdPartition partition,
                MemoryRecords records,
                VerificationGuard guard,
                short transactionVersion,
                @Nullable RecordValidationException refusal) {
            this(partition, records, guard, transactionVersion, refusal, false);
        }

        /** The same records, of which a filter has dropped some. */
        public PartitionRecords withGaps() {
            return new PartitionRecords(
                    partition,
                    records,
                    guard,
                    transactionVersion,
                    refusal,
                    true,
                    sentBytes,
                    keyUnchangedSince,
                    watcher);
        }

        /** Records that need no transaction verification. */
        public PartitionRecords(TopicIdPartition partition, MemoryRecords records) {
            this(partition, records, VerificationGuard.SENTINEL, (short) 0, null);
        }

        /** The same records with the guard of their verified transaction. */
        public PartitionRecords guardedBy(VerificationGuard verified) {
            return new PartitionRecords(
                    partition,
                    records,
                    verified,
                    transactionVersion,
                    refusal,
                    hasGaps,
                    sentBytes,
                    keyUnchangedSince,
                    watcher);
        }

        /** What the record filters have made of these records. */
        public PartitionRecords filtered(MemoryRecords changed, @Nullable RecordValidationException verdict) {
            return new PartitionRecords(
                    partition,
                    changed,
                    guard,
                    transactionVersion,
                    verdict,
                    false,
                    sentBytes,
                    keyUnchangedSince,
                    watcher);
        }

        /** The same records, whose outcome a filter may have asked for. */
        public PartitionRecords watchedBy(@Nullable Consumer<CompletionStage<WriteOutcome>> next) {
            return new PartitionRecords(
                    partition,
                    records,
                    guard,
                    transactionVersion,
                    refusal,
                    hasGaps,
                    sentBytes,
                    keyUnchangedSince,
                    next);
        }

        /** The same records as a compare-and-set. */
        public PartitionRecords ifKeyUnchangedSince(long offset) {
            return new PartitionRecords(
                    partition, records, guard, transactionVersion, refusal, hasGaps, sentBytes, offset, watcher);
        }
    }

    /** One partition of a fetch request. */
    record PartitionFetch(TopicIdPartition partition, FetchRequest.PartitionData request) {}

    /**
     * An incremental fetch of a follower or a consumer, which {@link #fetchSessions} has accepted.
     *
     * @param context has all partitions of the session
     * @param changed the partitions that the request names
     * @param forgotten those that it removes from the session
     * @param arePlain whether a consumer may read all these topics as they are stored
     * @param readAll serves a consumer's fetch by {@link #fetch} instead, and returns its result
     */
    record SessionFetch(
            FetchMetadata metadata,
            FetchContext context,
            Map<TopicIdPartition, FetchRequest.PartitionData> changed,
            List<TopicIdPartition> forgotten,
            Predicate<Set<String>> arePlain,
            Supplier<@Nullable Runnable> readAll) {}

    /** Receives the results of an append. */
    interface AppendListener {
        /**
         * Receives the validation statistics of one partition. Called on the appending thread, before
         * {@link #acknowledged}.
         */
        default void checked(RecordValidationStats stats) {}

        /**
         * Called on the appending thread before a client's batch gives its producer a new entry in a partition.
         *
         * @throws ProducerLimit.ReachedException to refuse the batch
         */
        default void beforeNewProducer() {}

        /** Called on the appending thread when that batch is appended. */
        default void afterNewProducer(TopicPartition partition, long producerId) {}

        /**
         * Whether the client has at most one request in flight to this broker. Its batches cannot overtake each other, so
         * a partition that does not know the producer accepts any sequence at once. Called on the appending thread.
         */
        default boolean sendsOneRequestAtATime() {
            return false;
        }

        /** Called once, on any thread, with one response for each {@link PartitionRecords}, in the same order. */
        void acknowledged(List<PartitionResponse> responses);
    }

    /** The result of a lookup by timestamp. A field without a value is -1. */
    record FoundOffset(long offset, long timestamp, int leaderEpoch) {}

    /**
     * One partition of a ListOffsets request.
     *
     * @param timestamp milliseconds, or one of the negative values of the protocol
     * @param currentLeaderEpoch the client's leader epoch; -1 skips the check
     */
    record OffsetQuery(TopicPartition partition, long timestamp, int currentLeaderEpoch) {}

    /** The leader of a partition as far as this broker knows. An unknown field is -1. */
    record KnownLeader(int leaderId, int leaderEpoch) {}

    /**
     * Appends to local leaders and calls {@code done} when the records are acknowledged. That happens immediately,
     * unless {@code requiredAcks} is -1 and followers must replicate them first. Then completes the delayed fetches
     * that wait for the records, and returns. An invalid record or unavailable partition causes an error in its
     * response, not an exception. If nothing was appended and {@code done} has refused a new producer, the responses are
     * delayed by half a second. Nothing refers to the records after the call.
     *
     * @param requiredAcks -1, 0 or 1; any other value results in INVALID_REQUIRED_ACKS
     * @param timeoutMs how long to wait for followers
     * @param records in any order; a partition that occurs twice is appended to twice
     * @param local buffers of the calling thread
     * @param done receives the responses
     */
    void append(
            short requiredAcks,
            long timeoutMs,
            boolean internalTopicsAllowed,
            AppendOrigin origin,
            List<PartitionRecords> records,
            RequestLocal local,
            AppendListener done);

    /**
     * Appends to local leaders without waiting for followers. Tries to complete delayed fetches before it returns. Any
     * thread may call it.
     *
     * @param requiredAcks -1, 0 or 1: -1 checks {@code min.insync.replicas}
     * @param transactionVersion the producer's transaction protocol version; 0 without a transaction
     * @return the result of each partition
     */
    Map<TopicIdPartition, LogAppendResult> appendToLeaders(
            short requiredAcks,
            boolean internalTopicsAllowed,
            AppendOrigin origin,
            Map<TopicIdPartition, MemoryRecords> records,
            RequestLocal local,
            Map<TopicPartition, VerificationGuard> guards,
            short transactionVersion);

    /**
     * Reads from partitions. The fetch completes immediately if there are enough bytes, if it may not wait, or on an
     * error. Otherwise it is delayed until there are enough bytes, an error occurs, or it times out.
     *
     * @param params the replica id, maximum wait and size limits
     * @param done called once, on any thread, with one element for each partition, in the same order; records are
     *     slices of the log's files
     * @return an action that completes the fetch early with the available records, and does nothing after completion;
     *     null if the fetch is not delayed
     */
    @Nullable
    Runnable fetch(FetchParams params, List<PartitionFetch> partitions, Consumer<List<FetchPartitionData>> done);

    /**
     * Reads as {@link #fetch} does, but leaves out the partitions of which the reader has and knows everything.
     *
     * @param done called once, on any thread, with the partitions that were read and their results, in the same order;
     *     not if the fetch is left to {@code readAll}
     */
    @Nullable
    Runnable fetchInSession(
            FetchParams params, SessionFetch fetch, BiConsumer<List<PartitionFetch>, List<FetchPartitionData>> done);

    /** Says that the session's reader does not get what was just read for it, so those partitions keep their turn. */
    void responseWithheld(int sessionId);

    /** The incremental fetch sessions of this broker (KIP-227). */
    FetchManager fetchSessions();

    /** The metadata that the partitions follow. It may be ahead of the metadata that clients see. */
    MetadataCache appliedMetadata();

    /**
     * Finds the first offset whose record is not older than a timestamp, or one of the special offsets.
     *
     * @param timestamp milliseconds, or one of the negative values of the ListOffsets protocol
     * @param isolation how far the client may read; for a consumer, the high watermark or the last stable offset
     * @param currentLeaderEpoch the client's leader epoch; -1 skips the check
     * @throws org.apache.kafka.common.errors.ApiException with the error for the client
     */
    FoundOffset offsetForTimestamp(
            TopicPartition partition,
            long timestamp,
            FetchIsolation isolation,
            int currentLeaderEpoch,
            boolean onlyFromLeader);

    /**
     * Finds the offsets for all partitions of a ListOffsets request. Local lookups complete immediately. Lookups in
     * remote storage run on other threads, and the request completes after the last of them or at the timeout.
     *
     * @param version the request version, which determines the error codes and whether leader epochs are returned
     * @param timeoutMs how long to wait for remote storage; 0 for the broker's own limit
     * @param done called once, on any thread, with the topics of the request in any order
     */
    void findOffsets(
            List<OffsetQuery> queries,
            FetchIsolation isolation,
            boolean onlyFromLeader,
            short version,
            long timeoutMs,
            Consumer<Collection<ListOffsetsTopicResponse>> done);

    /**
     * Finds the end offset of a leader epoch, or of the latest epoch before it. Errors are in the result.
     *
     * @param currentLeaderEpoch the client's leader epoch; -1 skips the check
     */
    EpochEndOffset endOfEpoch(TopicPartition partition, int currentLeaderEpoch, int leaderEpoch);

    /**
     * Advances the log start offset of local leaders. Completes when the followers have advanced theirs, or at the
     * timeout.
     *
     * @param offsets the new log start offset of each partition; -1 for its high watermark
     * @param done called once, on any thread, with the result of each partition
     */
    void deleteRecords(
            long timeoutMs,
            Map<TopicPartition, Long> offsets,
            boolean internalTopicsAllowed,
            Consumer<Map<TopicPartition, DeleteRecordsPartitionResult>> done);

    /** Advances the log start offset of one local leader. Completes when the followers have advanced theirs. */
    CompletableFuture<Void> deleteRecordsBefore(TopicPartition partition, long offset, boolean internalTopicsAllowed);

    /** The active producers of a local replica. Errors are in the result. */
    DescribeProducersResponseData.PartitionResponse activeProducers(TopicPartition partition);

    /**
     * Adds a listener to a partition; returns false if the partition is not on this broker. The thread that changes the
     * partition calls the listener.
     */
    boolean watch(TopicPartition partition, PartitionListener listener);

    /** Removes a listener that was added with {@link #watch}. */
    void unwatch(TopicPartition partition, PartitionListener listener);

    /**
     * Adds a listener for bundles that have their own purgatory. It is called when a partition's high watermark
     * advances or this broker stops leading the partition. The thread that caused the change calls it, holding no
     * partition lock. The listener must not block.
     *
     * @return an action that removes the listener
     */
    Runnable whenVisible(Consumer<TopicPartitionOperationKey> listener);

    /** Whether a fetch, or an append that completes one, may call a replica selector that is not Kafka's. */
    boolean hasPluginSelector();

    /** The log of an online partition of this broker. */
    Optional<UnifiedLog> log(TopicPartition partition);

    /** The leader of a partition, which may be another broker. */
    KnownLeader leader(TopicPartition partition);

    /** Whether this broker leads the partition now. */
    boolean isLeader(TopicPartition partition);

    /** The followers in the ISR that hold back the high watermark of a local leader at this moment. */
    Set<Integer> awaitedFollowers(TopicPartition partition);

    /** The topic metrics that all appends and reads update. */
    BrokerTopicStats topicStats();
}
