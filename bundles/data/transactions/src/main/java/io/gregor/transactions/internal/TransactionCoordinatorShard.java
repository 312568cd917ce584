package io.gregor.transactions.internal;

import io.gregor.internal.resident.transactions.TransactionsState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.coordinator.common.runtime.CoordinatorMetadataImage;
import org.apache.kafka.coordinator.common.runtime.CoordinatorResult;
import org.apache.kafka.coordinator.common.runtime.CoordinatorShard;
import org.apache.kafka.coordinator.transaction.TransactionState;
import org.apache.kafka.coordinator.transaction.TxnTransitMetadata;
import org.apache.kafka.server.common.TransactionVersion;
import org.apache.kafka.timeline.SnapshotRegistry;
import org.apache.kafka.timeline.TimelineHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The transactions of one partition of {@code __transaction_state}. Each change is a record. Kafka's runtime applies
 * the record, writes it, and reverts it if the write fails. The client gets its response once the record is committed.
 * The next request already sees the change, so there is no pending state as in Kafka's coordinator. Owned by the
 * runtime's event of the partition.
 */
public final class TransactionCoordinatorShard implements CoordinatorShard<TransactionRecord> {
    /** The most ids that one write expires. A full heap has no room for the tombstones of all. */
    static final int EXPIRED_IN_STEP = 5000;

    private static final Logger LOGGER = LoggerFactory.getLogger(TransactionCoordinatorShard.class);

    private final int partition;
    private final IntSupplier coordinatorEpoch;
    private final Supplier<TransactionVersion> serverVersion;
    private final Runnable onLoaded;
    private final TimelineHashMap<String, TxnTransitMetadata> states;
    private final SnapshotRegistry snapshots;

    /** The previous coordinator may have acknowledged all of this, although the high watermark here is still lower. */
    private long loadedOffset;

    /**
     * @param coordinatorEpoch returns the partition's current leader epoch
     * @param serverVersion returns the cluster's current transaction version
     * @param onLoaded called once the log has been read
     */
    public TransactionCoordinatorShard(
            SnapshotRegistry snapshots,
            int partition,
            IntSupplier coordinatorEpoch,
            Supplier<TransactionVersion> serverVersion,
            Runnable onLoaded) {
        this.partition = partition;
        this.coordinatorEpoch = coordinatorEpoch;
        this.serverVersion = serverVersion;
        this.onLoaded = onLoaded;
        this.snapshots = snapshots;
        this.states = new TimelineHashMap<>(snapshots, 0);
    }

    @Override
    public void onLoaded(CoordinatorMetadataImage image) {
        loadedOffset = writtenOffset();
        onLoaded.run();
    }

    private long writtenOffset() {
        return snapshots.epochsList().stream().reduce(0L, Math::max);
    }

    int partition() {
        return partition;
    }

    /** Call it once the runtime has closed, which reverts the changes that it has not appended. */
    TransactionsState.Shard handOver() {
        return new TransactionsState.Shard(
                coordinatorEpoch.getAsInt(), writtenOffset(), Collections.unmodifiableMap(new HashMap<>(states)));
    }

    @Override
    public void replay(long offset, long producerId, short producerEpoch, TransactionRecord written) {
        TxnTransitMetadata state = written.state();
        if (state == null) {
            states.remove(written.transactionalId());
        } else {
            states.put(written.transactionalId(), state);
        }
    }

    /** Changes an existing transaction. */
    CoordinatorResult<TxnOutcome, TransactionRecord> change(
            String transactionalId, long nowMs, Function<TxnTransition, TxnDecision> decision) {
        TxnTransitMetadata current = states.get(transactionalId);
        return current == null
                ? new CoordinatorResult<>(List.of(), TxnOutcome.refused(Errors.INVALID_PRODUCER_ID_MAPPING))
                : decided(transactionalId, current, decision.apply(new TxnTransition(transactionalId, current, nowMs)));
    }

    /** Changes a transaction. An unknown transactional id starts from the supplied state. */
    CoordinatorResult<TxnOutcome, TransactionRecord> changeOrCreate(
            String transactionalId,
            long nowMs,
            Supplier<TxnTransitMetadata> initialState,
            Function<TxnTransition, TxnDecision> decision) {
        TxnTransitMetadata known = states.get(transactionalId);
        TxnTransitMetadata current = known == null ? initialState.get() : known;
        return decided(transactionalId, current, decision.apply(new TxnTransition(transactionalId, current, nowMs)));
    }

    private CoordinatorResult<TxnOutcome, TransactionRecord> decided(
            String transactionalId, TxnTransitMetadata current, TxnDecision decision) {
        TxnTransitMetadata next = decision.next();
        if (next == null) {
            return new CoordinatorResult<>(List.of(), new TxnOutcome(decision.error(), current, null));
        }
        PreparedTxn preparedTxn = TxnTransition.isPrepared(next.txnState()) ? preparedTxn(transactionalId, next) : null;
        return new CoordinatorResult<>(
                List.of(written(transactionalId, next)), new TxnOutcome(decision.error(), next, preparedTxn));
    }

    /**
     * Completes a transaction after all its markers are written. Writes nothing if its state has changed since. Nor
     * after a new election, whose markers could otherwise arrive in the producer's next transaction.
     */
    CoordinatorResult<Void, TransactionRecord> complete(PreparedTxn ended, long nowMs) {
        String id = ended.transactionalId();
        TxnTransitMetadata current = states.get(id);
        if (current == null
                || !ended.isSameDecision(current)
                || ended.coordinatorEpoch() != coordinatorEpoch.getAsInt()) {
            return new CoordinatorResult<>(List.of());
        }
        return new CoordinatorResult<>(List.of(written(id, new TxnTransition(id, current, nowMs).complete())));
    }

    /** Aborts the transactions that have timed out. Two-phase commits never time out (KIP-939). */
    CoordinatorResult<List<PreparedTxn>, TransactionRecord> abortTimedOut(long nowMs, LongSupplier newProducerIds) {
        List<TransactionRecord> records = new ArrayList<>();
        List<PreparedTxn> preparedTxns = new ArrayList<>();
        for (Map.Entry<String, TxnTransitMetadata> entry : states.entrySet()) {
            TxnTransitMetadata state = entry.getValue();
            if (isTimedOut(state, nowMs)) {
                String id = entry.getKey();
                try {
                    TxnTransitMetadata fenced =
                            new TxnTransition(id, state, nowMs).fence(serverVersion.get(), newProducerIds);
                    records.add(written(id, fenced));
                    preparedTxns.add(preparedTxn(id, fenced));
                } catch (ApiException noProducerId) {
                    LOGGER.debug("no producer id for an abort, will retry: transactionalId={}", id, noProducerId);
                }
            }
        }
        return new CoordinatorResult<>(records, preparedTxns, null, true, false);
    }

    private static boolean isTimedOut(TxnTransitMetadata state, long nowMs) {
        return state.txnState() == TransactionState.ONGOING
                && state.txnTimeoutMs() != Integer.MAX_VALUE
                && state.txnStartTimestamp() + state.txnTimeoutMs() < nowMs;
    }

    /** Writes tombstones for expired transactional ids. The response is their number. */
    CoordinatorResult<Integer, TransactionRecord> expire(long expirationMs, long nowMs) {
        List<TransactionRecord> tombstones = new ArrayList<>();
        states.forEach((id, state) -> {
            if (tombstones.size() < EXPIRED_IN_STEP
                    && state.txnState().isExpirationAllowed()
                    && state.txnLastUpdateTimestamp() <= nowMs - expirationMs) {
                tombstones.add(new TransactionRecord(id, null, serverVersion.get()));
            }
        });
        return new CoordinatorResult<>(tombstones, tombstones.size(), null, true, false);
    }

    /** Lists the prepared transactions, which may still need markers. Writes nothing. */
    CoordinatorResult<List<PreparedTxn>, TransactionRecord> prepared() {
        List<PreparedTxn> preparedTxns = new ArrayList<>();
        states.forEach((id, state) -> {
            if (TxnTransition.isPrepared(state.txnState())) {
                preparedTxns.add(preparedTxn(id, state));
            }
        });
        return new CoordinatorResult<>(List.of(), preparedTxns);
    }

    /** The committed or loaded state of a transaction; null if the id is unknown. */
    @Nullable
    TxnTransitMetadata committed(String transactionalId, long offset) {
        return states.get(transactionalId, Math.max(offset, loadedOffset));
    }

    /** The committed or loaded states that match a filter. */
    List<Map.Entry<String, TxnTransitMetadata>> committed(
            long offset, Predicate<Map.Entry<String, TxnTransitMetadata>> wanted) {
        return states.entrySet(Math.max(offset, loadedOffset)).stream()
                .filter(wanted)
                .toList();
    }

    private PreparedTxn preparedTxn(String transactionalId, TxnTransitMetadata prepared) {
        return new PreparedTxn(partition, coordinatorEpoch.getAsInt(), transactionalId, prepared);
    }

    private TransactionRecord written(String transactionalId, TxnTransitMetadata state) {
        return new TransactionRecord(transactionalId, state, serverVersion.get());
    }
}
