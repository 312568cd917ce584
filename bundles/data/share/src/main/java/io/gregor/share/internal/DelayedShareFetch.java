package io.gregor.share.internal;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.gregor.internal.share.SharePartitions.ShareFetchParams;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.message.ShareFetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.server.purgatory.DelayedOperation;
import org.jspecify.annotations.Nullable;

/**
 * A share fetch that waits for records. It reads in rounds. Each round reads the partitions that have available records
 * and a free fetch lock. The fetch completes when a round acquires records, or with one last round at the timeout. If
 * that round reads remote storage, the response waits for it. Shared: rounds start under the operation's lock, one at a
 * time.
 *
 * <p>The purgatory keeps a completed fetch until its next purge, so the fetch drops its records and its request when it
 * responds. Records from remote storage are slices of a buffer as large as the request's limit.
 */
final class DelayedShareFetch extends DelayedOperation {
    private final ShareFetchPurgatory purgatory;
    private final ShareContext context;
    private final ShareFetchParams wanted;
    private final List<SharePartition> partitions;
    private final long begunMs;
    private final Object roundLock = new Object();

    /** Receives the response; null once a thread has begun to respond. */
    private final AtomicReference<@Nullable Consumer<Map<TopicIdPartition, PartitionData>>> done;

    /** The round in progress; null between rounds. */
    @GuardedBy("roundLock")
    private @Nullable FetchRound round;

    /** Whether the round in progress is the last one. */
    @GuardedBy("roundLock")
    private boolean isOverdue;

    /** The result of the latest round. Guarded by the operation's lock. */
    private Map<TopicIdPartition, PartitionData> taken = Map.of();

    DelayedShareFetch(
            ShareFetchPurgatory purgatory,
            ShareContext context,
            ShareFetchParams wanted,
            List<SharePartition> partitions,
            Consumer<Map<TopicIdPartition, PartitionData>> done) {
        super(wanted.maxWaitMs());
        this.purgatory = purgatory;
        this.context = context;
        this.wanted = wanted;
        this.partitions = partitions;
        this.done = new AtomicReference<>(done);
        this.begunMs = context.time().milliseconds();
    }

    @Override
    public boolean tryComplete() {
        FetchRound current = currentRound();
        while (current != null && current.isRead()) {
            clearRound();
            taken = acquire(current, wanted.minBytes());
            if (!taken.isEmpty()) {
                return forceComplete();
            }
            current = current.hasScanned() ? currentRound() : null;
        }
        return isEnded() && forceComplete();
    }

    /** Returns the round in progress or starts a new one; null if there is nothing to read. */
    private @Nullable FetchRound currentRound() {
        FetchRound next;
        synchronized (roundLock) {
            if (round != null) {
                return round;
            }
        }
        next = isSessionClosed() ? null : FetchRound.tryLock(context, wanted, partitions);
        if (next != null) {
            synchronized (roundLock) {
                round = next;
            }
            next.read(() -> onRead(next));
        }
        return next;
    }

    private void clearRound() {
        synchronized (roundLock) {
            round = null;
        }
    }

    /** Called when a round's asynchronous read has finished. */
    private void onRead(FetchRound late) {
        boolean isLast;
        synchronized (roundLock) {
            isLast = isOverdue;
        }
        if (isLast) {
            respondAfterLastRound(late);
            purgatory.wakeups().run();
        } else {
            purgatory.wake(partitions);
        }
    }

    /**
     * Acquires the records that a round has read. A member without a session gets none, because it would never
     * acknowledge them. If the session closes during the acquisition, the records are released again.
     */
    private Map<TopicIdPartition, PartitionData> acquire(FetchRound read, int minBytes) {
        if (isSessionClosed()) {
            read.unlock();
            return Map.of();
        }
        Map<TopicIdPartition, PartitionData> records = read.acquire(minBytes);
        if (!records.isEmpty() && isSessionClosed()) {
            String memberId = wanted.member().memberId();
            context.wakeups().later(() -> partitions.forEach(partition -> partition.release(memberId)));
            return Map.of();
        }
        if (!records.isEmpty()) {
            long waitedMs = context.time().milliseconds() - begunMs;
            context.metrics().recordTopicPartitionsAcquireTimeMs(wanted.member().groupId(), waitedMs);
        }
        return records;
    }

    /** Whether the member's session is closed. Acquiring for it would only use up the records' delivery attempts. */
    private boolean isSessionClosed() {
        return !purgatory.hasSession(wanted.member());
    }

    private boolean isEnded() {
        return isSessionClosed() || allUnloaded();
    }

    /**
     * A partition that failed to load does not end the wait. The member would fetch again at once, and each fetch sends
     * another request to the share coordinator.
     */
    private boolean allUnloaded() {
        for (SharePartition partition : partitions) {
            if (partition.failure() == Errors.NONE || partition.hasFailedToLoad()) {
                return false;
            }
        }
        return true;
    }

    @Override
    public void onComplete() {
        Map<TopicIdPartition, PartitionData> records = taken;
        taken = Map.of();
        FetchRound last = records.isEmpty() ? currentRound() : null;
        if (last == null) {
            respond(() -> records);
            return;
        }
        synchronized (roundLock) {
            isOverdue = true;
        }
        if (last.isRead()) {
            respondAfterLastRound(last);
        }
    }

    private void respondAfterLastRound(FetchRound last) {
        clearRound();
        respond(() -> acquire(last, 0));
    }

    /** Only the first call takes the records and responds. */
    private void respond(Supplier<Map<TopicIdPartition, PartitionData>> records) {
        Consumer<Map<TopicIdPartition, PartitionData>> receiver = done.getAndSet(null);
        if (receiver == null) {
            return;
        }
        Map<TopicIdPartition, PartitionData> all = new LinkedHashMap<>(records.get());
        for (SharePartition partition : partitions) {
            TopicIdPartition key = partition.key().topicIdPartition();
            all.putIfAbsent(key, FetchRound.failed(key, partition.failure()));
        }
        receiver.accept(all);
    }

    @Override
    public void onExpiration() {
        purgatory.expired();
    }
}
