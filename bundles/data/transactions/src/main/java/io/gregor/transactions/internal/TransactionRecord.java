package io.gregor.transactions.internal;

import org.apache.kafka.coordinator.transaction.TxnTransitMetadata;
import org.apache.kafka.server.common.TransactionVersion;
import org.jspecify.annotations.Nullable;

/**
 * A record of {@code __transaction_state}: the current state of a transactional id. Immutable.
 *
 * @param state null for a tombstone
 * @param version the cluster's transaction version, which determines the record format
 */
public record TransactionRecord(
        String transactionalId, @Nullable TxnTransitMetadata state, TransactionVersion version) {}
