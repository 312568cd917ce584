package io.gregor.replication.internal.fetcher;

import io.gregor.internal.storage.IncompleteReplicas.Hole;
import io.gregor.replication.internal.fetcher.FetchStatus.Condition;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.errors.FencedLeaderEpochException;
import org.apache.kafka.common.errors.NetworkException;
import org.apache.kafka.common.errors.OffsetOutOfRangeException;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.utils.internals.LogContext;
import org.apache.kafka.storage.internals.log.OffsetsOutOfOrderException;
import org.slf4j.Logger;

/**
 * Fetches partitions from one leader and applies the responses to their logs. An error of one partition never affects
 * the others. Owned by a {@link ReplicaFetcherThread}.
 */
public final class ReplicaFetcher implements AutoCloseable {
    private static final long RECHECK_MS = 100;
    private static final long START_OFFSET_CHECK_MS = 10_000;

    private final FetcherContext context;
    private final FetcherConfig config;
    private final LeaderEndPoint leader;
    private final Logger logger;
    private final FetcherStats stats;
    private final FetcherSession session;
    private final Backoff backoff;
    private final Map<TopicPartition, PartitionFetchState> states = new HashMap<>();

    /** The partitions that have moved, lag or wait. The others are in the session as they are. */
    private final Set<PartitionFetchState> active = new LinkedHashSet<>();

    private long startOffsetsCheckedMs;
    private boolean isUnreachable;

    /** Registers the fetcher's metrics. */
    public ReplicaFetcher(FetcherContext context, FetcherId id, LeaderEndPoint leader) {
        this.context = context;
        this.config = context.config();
        this.leader = leader;
        this.logger = new LogContext(
                        "[ReplicaFetcher replicaId=" + context.broker().id() + ", leaderId="
                                + id.leader().id() + ", fetcherId=" + id.number() + "] ")
                .logger(ReplicaFetcher.class);
        this.stats = new FetcherStats(
                id.threadName(), id.leader().host(), id.leader().port());
        this.session = new FetcherSession(config.maxBytes());
        this.backoff = new Backoff(config.backoffMs());
        this.startOffsetsCheckedMs = context.nowMs();
    }

    /** Starts to fetch a partition, or stops if its permission has been revoked. */
    public void update(PartitionFetchState state) {
        if (!state.log().isValid()) {
            drop(state);
            return;
        }
        PartitionFetchState replaced = states.get(state.topicPartition());
        if (replaced != null) {
            drop(replaced);
        }
        states.put(state.topicPartition(), state);
        active.add(state);
        stats.addLag(state.topicPartition(), state::lag);
    }

    private void drop(PartitionFetchState state) {
        if (states.remove(state.topicPartition(), state)) {
            active.remove(state);
            session.remove(state);
            session.restart();
            stats.removeLag(state.topicPartition());
        }
    }

    /**
     * Sends one request, if any partition is due, and applies the response.
     *
     * @return how many milliseconds to wait before the next call, unless a partition is updated
     */
    public long fetch() {
        long nowMs = context.nowMs();
        long brokerEpoch = context.brokerEpoch().getAsLong();
        if (brokerEpoch < 0) {
            // without the epoch, the leader could take this broker for its previous incarnation (KIP-903)
            return RECHECK_MS;
        }
        if (backoff.remainingMs(nowMs) > 0) {
            return backoff.remainingMs(nowMs);
        }
        long nextDueMs = updateSession(nowMs);
        if (session.isEmpty()) {
            session.restart();
            return nextDueMs;
        }
        FetchRequestData request = session.nextRequest()
                .setMaxWaitMs((int) Math.min(config.maxWaitMs(), nextDueMs))
                .setMinBytes(config.minBytes())
                .setMaxBytes(config.responseMaxBytes());
        request.replicaState().setReplicaId(context.broker().id()).setReplicaEpoch(brokerEpoch);
        try {
            FetchResponseData response = leader.fetch(request);
            session.handle(response);
            reached();
            apply(response);
        } catch (IOException | RuntimeException e) {
            unreachable(e);
        }
        return 0;
    }

    /** Puts the partitions that are due into the session. Returns the milliseconds until the next other one is. */
    private long updateSession(long nowMs) {
        if (nowMs - startOffsetsCheckedMs >= START_OFFSET_CHECK_MS) {
            startOffsetsCheckedMs = nowMs;
            states.values().stream()
                    .filter(PartitionFetchState::hasStaleStartOffset)
                    .forEach(active::add);
        }
        long nextDueMs = Integer.MAX_VALUE;
        for (PartitionFetchState state : new ArrayList<>(active)) {
            try {
                long delayMs = delayMs(state, nowMs);
                if (delayMs == 0 && !closeHole(state)) {
                    delayMs = RECHECK_MS;
                }
                if (delayMs > 0) {
                    session.remove(state);
                    nextDueMs = Math.min(nextDueMs, delayMs);
                } else {
                    request(state);
                }
            } catch (RuntimeException e) {
                fail(state, e);
            }
        }
        return nextDueMs;
    }

    /** Returns whether the log is without a hole now. */
    private boolean closeHole(PartitionFetchState state) {
        Optional<Hole> hole = state.log().hole();
        try {
            if (hole.isPresent()) {
                new OffsetReset(context, leader, state.log()).closeHole(hole.get());
            }
            return true;
        } catch (ApiException e) {
            retry(state, e);
        } catch (IOException e) {
            retry(state, new NetworkException(e.getMessage()));
        }
        return false;
    }

    private void request(PartitionFetchState state) {
        if (state.hasStaleStartOffset()) {
            state.refresh();
        }
        session.put(state);
        if (state.lag() == 0) {
            active.remove(state);
        }
    }

    private long delayMs(PartitionFetchState state, long nowMs) {
        long delayMs = state.backoff().remainingMs(nowMs);
        if (delayMs == 0 && isThrottled(state) && context.quota().isQuotaExceeded()) {
            state.enter(Condition.THROTTLED, "");
            return RECHECK_MS;
        }
        return delayMs;
    }

    /** A replica that is caught up, in the ISR or needed for min ISR is never throttled: producers would wait. */
    private boolean isThrottled(PartitionFetchState state) {
        TopicPartition partition = state.topicPartition();
        return state.lag() != 0
                && context.quota().isThrottled(partition)
                && context.broker()
                        .metadata()
                        .getLeaderAndIsr(partition.topic(), partition.partition())
                        .map(known -> state.partition()
                                .replicas()
                                .mayThrottleFetches(
                                        known.isr(), state.partition().log()))
                        .orElse(true);
    }

    private void apply(FetchResponseData response) {
        int bytes = 0;
        for (FetchableTopicResponse topic : response.responses()) {
            for (PartitionData data : topic.partitions()) {
                PartitionFetchState state = session.find(topic.topicId(), data.partitionIndex());
                if (state != null) {
                    bytes += FetchResponse.recordsSize(data);
                    apply(state, data);
                }
            }
        }
        stats.read(bytes);
        context.broker().logs().topicStats().updateReplicationBytesIn(bytes);
    }

    private void apply(PartitionFetchState state, PartitionData data) {
        if (FetchResponse.recordsSize(data) > 0) {
            active.remove(state); // throttled partitions return to the session in this order, and must take turns
        }
        active.add(state);
        try {
            Errors error = Errors.forCode(data.errorCode());
            if (error == Errors.NONE && !FetchResponse.isDivergingEpoch(data)) {
                append(state, data);
            } else {
                reposition(state, error, data);
            }
        } catch (CorruptRecordException | InvalidRecordException e) {
            session.restart();
            retry(state, e);
        } catch (OffsetsOutOfOrderException e) {
            // The CRC does not cover a batch's base offset.
            session.restart();
            retry(state, new CorruptRecordException("the offsets of the batches are out of order"));
        } catch (RuntimeException e) {
            fail(state, e);
        }
    }

    private void append(PartitionFetchState state, PartitionData data) {
        MemoryRecords records = (MemoryRecords) FetchResponse.recordsOrFail(data);
        try {
            state.log().append(state.position().endOffset(), records, data.highWatermark(), data.logStartOffset());
        } catch (CorruptRecordException | InvalidRecordException | OffsetsOutOfOrderException afterIntactBatches) {
            state.refresh();
            throw afterIntactBatches;
        }
        if (!state.refresh() && records.validBytes() > 0) {
            throw new InvalidRecordException("the leader sent records of a later leader epoch");
        }
        state.setLag(Math.max(0, data.highWatermark() - state.position().endOffset()));
        state.backoff().reset();
        if (state.condition() != Condition.THROTTLED || !isThrottled(state)) {
            state.enter(Condition.FETCHING, "");
        }
        if (context.quota().isThrottled(state.topicPartition())) {
            context.quota().record(records.sizeInBytes());
        }
        if (state.partition().replicas().isAdding(context.broker().id())) {
            context.broker().logs().topicStats().updateReassignmentBytesIn(records.sizeInBytes());
        }
    }

    /** Handles a response without usable records. Its high watermark may cover records that are about to go. */
    private void reposition(PartitionFetchState state, Errors error, PartitionData data) {
        try {
            switch (error) {
                case NONE ->
                    state.log()
                            .truncateDivergence(
                                    data.divergingEpoch().epoch(),
                                    data.divergingEpoch().endOffset());
                case OFFSET_OUT_OF_RANGE -> new OffsetReset(context, leader, state.log()).outOfRange();
                case OFFSET_MOVED_TO_TIERED_STORAGE ->
                    new OffsetReset(context, leader, state.log()).movedToTieredStorage();
                default -> throw error.exception();
            }
            if (!state.refresh()) {
                throw new OffsetOutOfRangeException("the leader does not serve this offset");
            }
            session.restart();
        } catch (FencedLeaderEpochException e) {
            fail(state, e);
        } catch (ApiException e) {
            retry(state, e);
        } catch (IOException e) {
            retry(state, new NetworkException(e.getMessage()));
        }
    }

    private void retry(PartitionFetchState state, ApiException cause) {
        String reason = Errors.forException(cause) + ": " + cause.getMessage();
        state.enter(cause instanceof CorruptRecordException ? Condition.CORRUPT : Condition.RETRYING, reason);
        if (state.backoff().failed(context.nowMs())) {
            logger.warn("fetch keeps failing and is retried: {} reason={}", state, reason);
        }
    }

    private void fail(PartitionFetchState state, RuntimeException cause) {
        drop(state);
        if (!state.log().isValid()) {
            return;
        }
        state.enter(Condition.FAILED, Errors.forException(cause) + ": " + cause.getMessage());
        if (cause instanceof FencedLeaderEpochException) {
            logger.info("the leader has a newer epoch, waiting for the metadata: {}", state);
        } else {
            logger.error("follower failed and stops until the next leader epoch: {}", state, cause);
        }
    }

    private void reached() {
        if (isUnreachable) {
            if (backoff.isAtMaximum()) {
                logger.info("leader responds again");
            }
            isUnreachable = false;
            backoff.reset();
            states.values().forEach(state -> state.enter(Condition.FETCHING, ""));
        }
    }

    private void unreachable(Exception cause) {
        String reason = String.valueOf(cause.getMessage());
        isUnreachable = true;
        session.restart();
        states.values().forEach(state -> state.enter(Condition.UNREACHABLE, reason));
        logger.debug("fetch request failed", cause);
        if (backoff.failed(context.nowMs())) {
            logger.warn("leader does not respond and is retried: partitions={} reason={}", states.size(), reason);
        }
    }

    /** Requests per second. Any thread. */
    double requestRate() {
        return stats.requestRate();
    }

    /** Removes the fetcher's metrics. */
    @Override
    public void close() {
        states.keySet().forEach(stats::removeLag);
        stats.close();
    }
}
