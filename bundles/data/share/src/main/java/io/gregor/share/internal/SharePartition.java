package io.gregor.share.internal;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.gregor.internal.resident.share.ShareState;
import io.gregor.internal.share.SharePartitions.ShareFetchParams;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.server.partition.PartitionListener;
import org.apache.kafka.server.share.SharePartitionKey;
import org.apache.kafka.server.share.acknowledge.ShareAcknowledgementBatch;
import org.apache.kafka.server.share.fetch.DelayedShareFetchGroupKey;
import org.apache.kafka.server.share.metrics.SharePartitionMetrics;
import org.apache.kafka.server.share.persister.PartitionAllData;
import org.apache.kafka.server.share.persister.PartitionFactory;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One share group's state for one partition that this broker leads. Loads the state, and lets members acquire,
 * acknowledge and release its {@link RecordsInFlight}. {@link ShareStateWriter} persists the changes, and
 * {@link AcquisitionLockTimeoutHandler} expires the locks. Shared: any thread. Its lock guards the state and is never
 * held during a call to the persister, the timer or a delayed fetch.
 *
 * <pre>
 *  LOADING ──state read──▶ ACTIVE ──leadership lost, deleted, fenced, group empty──▶ CLOSED
 *     └────────────────────read failed─────────────────────────────────────────────────▲
 * </pre>
 */
final class SharePartition implements PartitionListener {
    private static final Logger LOGGER = LoggerFactory.getLogger(SharePartition.class);

    private final SharePartitionKey key;
    private final TopicPartition partition;
    private final DelayedShareFetchGroupKey waitKey;
    private final ShareContext context;
    private final PersistedState persisted;
    private final SharePartitionMetrics metrics;
    private final FetchLock fetchLock;
    private final ShareStateWriter writer;
    private final AcquisitionLockTimeoutHandler lockTimeouts;
    private final Consumer<SharePartition> onClosed;
    private final long createdMs;

    private final Object lock = new Object();

    @GuardedBy("lock")
    private @Nullable RecordsInFlight records;

    private final AtomicBoolean isLoading = new AtomicBoolean();
    private volatile Errors failure = Errors.NONE;
    private volatile boolean isAbandoned;
    private volatile boolean hasFailedToLoad;

    /** Creates an unloaded share partition. The callback runs once, when it closes. */
    SharePartition(SharePartitionKey key, ShareContext context, int leaderEpoch, Consumer<SharePartition> onClosed) {
        this.key = key;
        this.partition = key.topicIdPartition().topicPartition();
        this.waitKey = new DelayedShareFetchGroupKey(key.groupId(), key.topicIdPartition());
        this.context = context;
        this.persisted = new PersistedState(context.persister(), key, leaderEpoch);
        this.metrics = new SharePartitionMetrics(key.groupId(), partition.topic(), partition.partition());
        this.fetchLock = new FetchLock(context.time(), metrics);
        this.writer = new ShareStateWriter(this, lock, persisted, context.deadLetters());
        this.lockTimeouts = new AcquisitionLockTimeoutHandler(this, context, metrics);
        this.onClosed = onClosed;
        this.createdMs = context.time().milliseconds();
    }

    SharePartitionKey key() {
        return key;
    }

    /** The error that closed this share partition; NONE while it is open. */
    Errors failure() {
        return failure;
    }

    /** Whether its state could not be read. */
    boolean hasFailedToLoad() {
        return hasFailedToLoad;
    }

    /**
     * Called for every fetch, with no lock held. Undoes {@link #abandon}. The first call reads the state and then wakes
     * delayed fetches. Later calls start a state write if one is due.
     */
    void load() {
        isAbandoned = false;
        if (!isLoading.compareAndSet(false, true)) {
            writer.write();
            return;
        }
        if (!context.replicas().watch(partition, this) || !context.replicas().isLeader(partition)) {
            close(Errors.NOT_LEADER_OR_FOLLOWER);
            return;
        }
        persisted.read().thenCompose(this::resolveStartOffset).exceptionally(fault -> {
            Errors error = Errors.forException(fault);
            LOGGER.debug("share partition not loaded: {} errorCode={}", key, error, fault);
            hasFailedToLoad = true;
            close(error);
            return null;
        });
    }

    private CompletableFuture<Void> resolveStartOffset(PartitionAllData data) {
        boolean isNew = data.startOffset() == PartitionFactory.UNINITIALIZED_START_OFFSET;
        CompletableFuture<Long> start = isNew
                ? new StartOffsetResolver(context.replicas(), partition, persisted.leaderEpoch())
                        .of(context.settings().autoOffsetReset(key.groupId()))
                : CompletableFuture.completedFuture(data.startOffset());
        return start.thenAccept(offset -> loaded(data, offset, isNew));
    }

    private void loaded(PartitionAllData data, long start, boolean isNew) {
        RecordsInFlight read = new RecordsInFlight(start, data.stateBatches());
        if (isNew) {
            read.window().onStartOffsetResolved();
        }
        context.replicas().log(partition).ifPresent(log -> read.window().moveStart(log.logStartOffset()));
        activate(read, data.stateEpoch(), List.of(), read.pendingDeadLetters());
    }

    /** Takes the place of the first {@link #load}. Closes this share partition if the state is void. */
    void inherit(ShareState.Partition left) {
        isLoading.set(true);
        if (!context.replicas().watch(partition, this) || !InheritedPartition.isLedAsBefore(left, context.replicas())) {
            close(Errors.NOT_LEADER_OR_FOLLOWER);
            return;
        }
        InheritedPartition inherited = InheritedPartition.of(left, lockTimeouts);
        activate(inherited.records(), left.stateEpoch(), inherited.unwritten(), inherited.deadLetters());
        inherited.locks().forEach(lockTimeouts::schedule);
        writer.confirm(left.stateEpoch());
    }

    /** Closes this share partition. Returns its state for a successor; null if it was loading or closed. */
    ShareState.@Nullable Partition handOver() {

        int leaderEpoch = context.replicas().leader(partition).leaderEpoch();
        List<StateChange> unanswered = new ArrayList<>();
        DeliveryLimits limits = limits();
        long nowMs = context.time().hiResClockMs();
        ShareState.Partition left;
        synchronized (lock) {
            left = writer.handOver(leaderEpoch, nowMs, limits, unanswered);
            if (records != null) {
                records.clear();
                records = null;
            }
        }
        close(Errors.NOT_LEADER_OR_FOLLOWER);
        unanswered.forEach(change -> change.written().completeExceptionally(failure.exception()));
        return left;
    }

    private void activate(
            RecordsInFlight read,
            int stateEpoch,
            List<StateChange> unwritten,
            List<StateChange.DeadLetters> pendingDeadLetters) {
        synchronized (lock) {
            if (failure != Errors.NONE) {
                return;
            }
            records = read;
            writer.start(read, stateEpoch, pendingDeadLetters);
            unwritten.forEach(writer::enqueue);
        }
        metrics.registerInFlightMessageCount(this::recordCount);
        metrics.registerInFlightBatchCount(this::batchCount);
        if (failure != Errors.NONE) {
            closeMetrics();
            return;
        }
        context.metrics().partitionLoadTime(context.time().milliseconds() - createdMs);
        LOGGER.debug("share partition loaded: {} {}", key, read);
        writer.write();
        writer.writeDeadLetters(pendingDeadLetters);
        closeIfAbandoned();
        wake();
    }

    private int recordCount() {
        synchronized (lock) {
            return records == null ? 0 : (int) records.ranges().records();
        }
    }

    private int batchCount() {
        synchronized (lock) {
            return records == null ? 0 : records.ranges().size();
        }
    }

    /** The next offset to fetch; -1 if no record can be acquired now. */
    long next() {
        DeliveryLimits limits = limits();
        synchronized (lock) {
            return records == null ? -1 : records.window().next(limits);
        }
    }

    /** Takes the fetch lock, which {@link #acquire} requires. Returns false if another fetch holds it. */
    boolean tryFetchLock() {
        return fetchLock.tryLock();
    }

    /** Releases the fetch lock, and queues a wake-up for the fetches that failed to get it. */
    void releaseFetchLock() {
        if (fetchLock.unlock()) {
            context.wakeups().add(waitKey);
        }
    }

    /** Applies the current log start offset. */
    void logStartsAt(long offset) {
        synchronized (lock) {
            if (records != null) {
                records.window().moveStart(offset);
            }
        }
    }

    /**
     * Acquires records for a member and starts their acquisition lock.
     *
     * @param from the fetch offset, as returned by {@link #next}
     */
    AcquiredRanges acquire(ShareFetchParams wanted, long maxRecords, long from, List<ReadBatch> batches) {
        DeliveryLimits limits = limits();
        AcquisitionLock acquisitionLock = lockTimeouts.newLock();
        AcquireRequest request = new AcquireRequest(
                wanted.member().memberId(), wanted.mode(), maxRecords, wanted.batchSize(), acquisitionLock);
        AcquiredRanges acquired;
        boolean needsStartOffsetWrite;
        synchronized (lock) {
            if (records == null) {
                return new AcquiredRanges(wanted.batchSize());
            }
            acquired = records.acquire(request, from, batches, limits);
            needsStartOffsetWrite = records.window().needsStartOffsetWrite();
        }
        if (needsStartOffsetWrite) {
            context.wakeups().later(writer::write);
        }
        if (!acquired.isEmpty()) {
            lockTimeouts.schedule(acquisitionLock);
            acquired.ranges()
                    .forEach(range ->
                            metrics.recordInFlightBatchMessageCount(range.lastOffset() - range.firstOffset() + 1));
        }
        return acquired;
    }

    /** Applies all of a member's acknowledgements or none. Completes when they are persisted. */
    CompletableFuture<Void> acknowledge(String member, List<ShareAcknowledgementBatch> batches) {
        DeliveryLimits limits = limits();
        boolean isRenewing =
                batches.stream().anyMatch(batch -> batch.acknowledgeTypes().contains(AcknowledgeType.RENEW.id));
        AcquisitionLock renewed = isRenewing ? lockTimeouts.newLock() : null;
        StateChange change;
        synchronized (lock) {
            if (records == null) {
                Errors error = failure == Errors.NONE ? Errors.UNKNOWN_TOPIC_OR_PARTITION : failure;
                return CompletableFuture.failedFuture(error.exception());
            }
            try {
                change = records.acknowledge(member, batches, renewed, limits);
            } catch (ApiException refused) {
                return CompletableFuture.failedFuture(refused);
            }
            writer.enqueue(change);
        }
        if (renewed != null && renewed.isHeld()) {
            lockTimeouts.schedule(renewed);
        }
        writer.write();
        return change.isEmpty() ? CompletableFuture.completedFuture(null) : change.written();
    }

    /** Releases the records of a member that has left. */
    void release(String member) {
        DeliveryLimits limits = limits();
        if (apply(inFlight -> inFlight.release(member, limits)) != null) {
            writeAndWake();
        }
    }

    /**
     * Runs a transition under the lock and queues its change. The caller then calls {@link #writeAndWake}.
     *
     * @return the change; null if this share partition is loading or closed
     */
    @Nullable
    StateChange apply(Function<RecordsInFlight, StateChange> transition) {
        synchronized (lock) {
            if (records == null) {
                return null;
            }
            StateChange change = transition.apply(records);
            writer.enqueue(change);
            return change;
        }
    }

    /** Starts writing the queued changes, then wakes the delayed fetches. The caller holds no lock. */
    void writeAndWake() {
        writer.write();
        wake();
    }

    DeliveryLimits limits() {
        return context.settings().limits(key.groupId());
    }

    /** Wakes the delayed fetches. The caller holds no lock. */
    void wake() {
        context.wakeups().add(waitKey);
        context.wakeups().run();
    }

    /** Marks this share partition as unused. It closes once all its changes are written. */
    void abandon() {
        isAbandoned = true;
        closeIfAbandoned();
    }

    void closeIfAbandoned() {
        if (writer.isIdle() && isAbandoned) {
            close(Errors.NOT_LEADER_OR_FOLLOWER);
        }
    }

    /** Closes this share partition, fails the unwritten changes, and wakes the delayed fetches. */
    void close(Errors error) {
        List<StateChange> lost = List.of();
        synchronized (lock) {
            if (failure != Errors.NONE) {
                return;
            }
            failure = error;
            if (records != null) {
                lost = writer.stop();
                records.clear();
                records = null;
            }
        }
        context.replicas().unwatch(partition, this);
        closeMetrics();
        onClosed.accept(this);
        lost.forEach(change -> change.written().completeExceptionally(error.exception()));
        wake();
    }

    private void closeMetrics() {
        try {
            metrics.close();
        } catch (Exception fault) {
            LOGGER.warn("share partition metrics could not be removed: {}", key, fault);
        }
    }

    @Override
    public void onFailed(TopicPartition gone) {
        close(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    @Override
    public void onDeleted(TopicPartition gone) {
        close(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    @Override
    public void onBecomingFollower(TopicPartition followed) {
        close(Errors.NOT_LEADER_OR_FOLLOWER);
    }
}
