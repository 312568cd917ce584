package io.gregor.share.internal;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.gregor.internal.resident.share.ShareState;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.server.share.dlq.ShareGroupDLQManager;
import org.apache.kafka.server.share.persister.PersisterStateBatch;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Persists the state changes of one share partition at the share coordinator, in order and one write at a time. After
 * each write, commits or rolls back its changes and writes their dead letters. Shared: any thread. It uses the lock of
 * its share partition, so that a change is applied and queued atomically.
 */
final class ShareStateWriter {
    private static final Logger LOGGER = LoggerFactory.getLogger(SharePartition.class);

    /** The write errors that mean that this broker is fenced or the state no longer exists. */
    private static final Set<Errors> FATAL_ERRORS =
            Set.of(Errors.NOT_LEADER_OR_FOLLOWER, Errors.GROUP_ID_NOT_FOUND, Errors.UNKNOWN_TOPIC_OR_PARTITION);

    private final SharePartition partition;
    private final Object lock;
    private final PersistedState persisted;
    private final DeadLetterWriter deadLetterWriter;

    /** Null before {@link #start} and after {@link #stop}. */
    @GuardedBy("lock")
    private @Nullable RecordsInFlight records;

    /** Null exactly when {@code records} is null. */
    @GuardedBy("lock")
    private @Nullable PendingStateWrites pendingWrites;

    /** The dead letters whose write has not ended. The records in flight bound their number. */
    @GuardedBy("lock")
    private final Set<StateChange.DeadLetters> unfinishedDeadLetters = new LinkedHashSet<>();

    ShareStateWriter(
            SharePartition partition, Object lock, PersistedState persisted, ShareGroupDLQManager deadLetters) {
        this.partition = partition;
        this.lock = lock;
        this.persisted = persisted;
        this.deadLetterWriter = new DeadLetterWriter(persisted.key(), deadLetters, this::archiveDeadLetters);
    }

    /** Starts accepting changes of the loaded records. The caller then passes the dead letters to {@link #writeDeadLetters}. */
    void start(RecordsInFlight loaded, int stateEpoch, List<StateChange.DeadLetters> deadLetters) {
        synchronized (lock) {
            unfinishedDeadLetters.addAll(deadLetters);
            records = loaded;
            pendingWrites = new PendingStateWrites(loaded.window(), stateEpoch);
        }
    }

    /**
     * Stops writing. Returns the changes that the caller must fail. They include those of the write in flight, which the
     * persister may retry for a minute, or drop if it is replaced.
     */
    List<StateChange> stop() {
        synchronized (lock) {
            List<StateChange> unwritten = pendingWrites == null ? List.of() : pendingWrites.unwritten();
            pendingWrites = null;
            records = null;
            return unwritten;
        }
    }

    /**
     * Stops writing, and describes the records for a successor. An acknowledgement whose write has not ended takes
     * effect: it may be stored already, and the successor writes it again.
     *
     * @param unanswered receives the changes that the caller must fail
     * @return null unless the writer is started
     */
    ShareState.@Nullable Partition handOver(
            int leaderEpoch, long nowMs, DeliveryLimits limits, List<StateChange> unanswered) {
        synchronized (lock) {
            if (records == null || pendingWrites == null) {
                return null;
            }
            List<List<PersisterStateBatch>> unwritten = new ArrayList<>();
            for (StateChange change : pendingWrites.unwritten()) {
                records.complete(change, true, limits);
                unwritten.add(List.copyOf(change.batches()));
                unfinishedDeadLetters.addAll(change.deadLetters());
                unanswered.add(change);
            }
            ShareState.Partition left = new ShareState.Partition(
                    persisted.key(),
                    leaderEpoch,
                    persisted.leaderEpoch(),
                    pendingWrites.stateEpoch(),
                    records.window().handOver(nowMs),
                    List.copyOf(unwritten),
                    unfinishedDeadLetters.stream()
                            .map(StateChange.DeadLetters::handOver)
                            .toList());
            pendingWrites = null;
            records = null;
            return left;
        }
    }

    /**
     * Closes the share partition if its state was reset or deleted while it had no owner. If the share coordinator does
     * not answer, the next write finds out.
     */
    @SuppressWarnings("FutureReturnValueIgnored") // the callback handles failures and does not throw
    void confirm(int stateEpoch) {
        persisted.read().whenComplete((stored, fault) -> {
            if (fault != null) {
                failed(List.of(), fault);
            } else if (stored.stateEpoch() != stateEpoch) {
                partition.close(Errors.NOT_LEADER_OR_FOLLOWER);
            }
        });
    }

    /** Whether the writer is started and has no change queued or in flight. */
    boolean isIdle() {
        synchronized (lock) {
            return pendingWrites != null && pendingWrites.isIdle();
        }
    }

    /** Queues a change for the next {@link #write}. The caller still holds the lock under which it made the change. */
    void enqueue(StateChange change) {
        synchronized (lock) {
            if (pendingWrites != null) {
                pendingWrites.add(change);
            }
        }
    }

    /**
     * Starts writing the queued changes. If a write is in flight, its completion starts the next one. The caller holds
     * no lock.
     */
    @SuppressWarnings("FutureReturnValueIgnored") // the callback handles failures and does not throw
    void write() {
        PendingStateWrites.Write write;
        synchronized (lock) {
            if (pendingWrites == null || !pendingWrites.isDue()) {
                return;
            }
            write = pendingWrites.begin();
        }
        persisted.write(write).whenComplete((written, fault) -> completed(write.changes(), fault));
    }

    private void completed(List<StateChange> changes, @Nullable Throwable fault) {
        DeliveryLimits limits = partition.limits();
        List<StateChange.DeadLetters> deadLetters = new ArrayList<>();
        synchronized (lock) {
            if (records != null && pendingWrites != null) {
                pendingWrites.end();
                if (fault == null) {
                    records.window().onStartOffsetPersisted();
                }
                for (StateChange change : changes) {
                    deadLetters.addAll(fault == null ? change.deadLetters() : records.archivingDeadLetters(change));
                    pendingWrites.add(records.complete(change, fault == null, limits));
                }
                if (!deadLetters.isEmpty()) {
                    unfinishedDeadLetters.addAll(deadLetters);
                }
            }
        }
        if (fault == null) {
            changes.forEach(change -> change.written().complete(null));
        } else {
            failed(changes, fault);
        }
        if (partition.failure() == Errors.NONE) {
            writeDeadLetters(deadLetters);
        }
        write();
        if (fault != null) {
            retryStartOffsetOnNextFetch();
        }
        partition.closeIfAbandoned();
        partition.wake();
    }

    private void retryStartOffsetOnNextFetch() {
        synchronized (lock) {
            if (records != null) {
                records.window().setStartOffsetSent(false);
            }
        }
    }

    private void failed(List<StateChange> changes, Throwable fault) {
        Errors error = Errors.forException(fault);
        LOGGER.debug("share partition not written: {} errorCode={}", partition.key(), error, fault);
        changes.forEach(change -> change.written().completeExceptionally(error.exception()));
        if (FATAL_ERRORS.contains(error)) {
            partition.close(error);
        }
    }

    /** Writes records to the dead-letter queue, and then archives them. The caller holds no lock. */
    void writeDeadLetters(List<StateChange.DeadLetters> deadLetters) {
        deadLetters.forEach(deadLetterWriter::write);
    }

    private void archiveDeadLetters(StateChange.DeadLetters letters) {
        StateChange archived;
        synchronized (lock) {
            unfinishedDeadLetters.remove(letters);
            archived = partition.apply(inFlight -> inFlight.archiveDeadLetters(letters.first(), letters.last()));
        }
        if (archived != null) {
            partition.writeAndWake();
        }
    }
}
