package io.gregor.internal.resident.transactions;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.coordinator.transaction.TxnTransitMetadata;

/**
 * The transaction coordinator of a broker. Immutable, but for its futures.
 *
 * @param shards by partition of {@code __transaction_state}; one that is missing is loaded from its log
 * @param markersInFlight by transactional id; completes, never exceptionally, once each marker that a predecessor has
 *     sent is answered or has timed out
 * @param clientClosed completes when the last client for markers that has metrics is closed, so that their names are free
 */
public record TransactionsState(
        Map<Integer, Shard> shards,
        Map<String, CompletableFuture<Void>> markersInFlight,
        CompletableFuture<Void> clientClosed) {
    /** What a coordinator without a predecessor starts from. */
    public static final TransactionsState EMPTY =
            new TransactionsState(Map.of(), Map.of(), CompletableFuture.completedFuture(null));

    /**
     * The transactions of one partition, by transactional id. They are void in another leader epoch, or if the log ends
     * elsewhere.
     *
     * @param endOffset they have all records before it, committed or not
     */
    public record Shard(int leaderEpoch, long endOffset, Map<String, TxnTransitMetadata> transactions) {}
}
