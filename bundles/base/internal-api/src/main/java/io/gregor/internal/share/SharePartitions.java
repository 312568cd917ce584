package io.gregor.internal.share;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.internals.ShareAcquireMode;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.message.ShareFetchResponseData.PartitionData;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.server.share.acknowledge.ShareAcknowledgementBatch;
import org.apache.kafka.server.share.context.ShareFetchContext;
import org.apache.kafka.server.share.session.ShareSessionKey;
import org.jspecify.annotations.Nullable;

/**
 * The share partitions that this broker leads, and the share sessions of group members (KIP-932). Tracks which member
 * has acquired which records. The share bundle registers this service with the property {@code role}. Shared: any
 * thread; no method blocks.
 */
public interface SharePartitions {
    /**
     * The session fields of a ShareFetch request.
     *
     * @param epoch the session epoch: 0 opens the session, -1 closes it
     * @param added partitions to add to the session; without a name if the topic is unknown
     * @param forgotten partitions to remove from the session
     * @param isAcknowledging whether the request has acknowledgements
     * @param connectionId the session ends when this connection closes
     */
    record SessionUpdate(
            ShareSessionKey member,
            int epoch,
            List<TopicIdPartition> added,
            List<TopicIdPartition> forgotten,
            boolean isAcknowledging,
            String connectionId) {}

    /**
     * The parameters of a share fetch.
     *
     * @param sessionEpoch rotates the order in which the partitions are read
     * @param maxWaitMs how long to wait for {@code minBytes}
     * @param maxRecords the record limit; {@link ShareAcquireMode#BATCH_OPTIMIZED} may exceed it to acquire whole
     *     batches
     * @param batchSize how many records the member acknowledges together
     */
    record ShareFetchParams(
            ShareSessionKey member,
            int sessionEpoch,
            long maxWaitMs,
            int minBytes,
            int maxBytes,
            int maxRecords,
            int batchSize,
            ShareAcquireMode mode) {}

    /**
     * Opens, continues or ends a session.
     *
     * @return the context that lists the partitions to fetch and omits unchanged partitions from the response
     * @throws org.apache.kafka.common.errors.ApiException with the error for the client: unknown session, wrong epoch,
     *     or too many sessions
     */
    ShareFetchContext session(SessionUpdate step);

    /**
     * Continues a session with a ShareAcknowledge request.
     *
     * @param epoch the session epoch: never 0; -1 if the caller closes the session afterwards
     * @throws org.apache.kafka.common.errors.ApiException as for {@link #session}
     */
    void acknowledging(ShareSessionKey member, int epoch);

    /** Closes a session and releases the records that the member has acquired. */
    void closeSession(ShareSessionKey member);

    /** Makes the offsets available that a member has acquired but is not sent, without counting a delivery. */
    void giveBack(ShareSessionKey member, TopicIdPartition partition, long first, long last);

    /**
     * Acquires records for a member. The fetch is delayed until there are enough bytes or it times out.
     *
     * @param done called once, on any thread, with an entry for every partition: an error, acquired records (slices of
     *     the log's files), or neither
     * @return an action that completes the fetch early with the available records; null if the fetch is not delayed
     */
    @Nullable
    Runnable fetch(
            ShareFetchParams wanted,
            List<TopicIdPartition> partitions,
            Consumer<Map<TopicIdPartition, PartitionData>> done);

    /**
     * Applies acknowledgements. For each partition, either all of them are applied or none.
     *
     * @param batches in ascending order; each has a single type, or one type per offset: 0 gap, 1 accept, 2 release, 3
     *     reject, 4 renew
     * @return completes with the error of each partition, once the new record states are persisted
     */
    CompletableFuture<Map<TopicIdPartition, ApiError>> acknowledge(
            ShareSessionKey member, Map<TopicIdPartition, List<ShareAcknowledgementBatch>> batches);

    /** Returns a future that a timer thread completes after the delay. The caller may complete it earlier. */
    CompletableFuture<Void> delay(long delayMs);

    /** The duration of this group's acquisition locks, in milliseconds. */
    int lockDurationMs(String groupId);

    /** Whether members of this group may renew acquisition locks (KIP-1222). */
    boolean isRenewable(String groupId);
}
