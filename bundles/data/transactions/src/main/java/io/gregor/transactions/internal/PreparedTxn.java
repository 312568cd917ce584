package io.gregor.transactions.internal;

import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.requests.TransactionResult;
import org.apache.kafka.common.requests.WriteTxnMarkersRequest.TxnMarkerEntry;
import org.apache.kafka.coordinator.transaction.TransactionState;
import org.apache.kafka.coordinator.transaction.TxnTransitMetadata;

/**
 * A transaction whose prepare record is in the log, and whose partitions need markers. Immutable.
 *
 * @param partition the partition of {@code __transaction_state}
 * @param coordinatorEpoch that partition's leader epoch, which the markers carry
 * @param prepared the state as it was written: PREPARE_COMMIT or PREPARE_ABORT
 */
record PreparedTxn(int partition, int coordinatorEpoch, String transactionalId, TxnTransitMetadata prepared) {
    TxnMarkerEntry marker(List<TopicPartition> partitions) {
        return new TxnMarkerEntry(
                prepared.producerId(),
                prepared.producerEpoch(),
                coordinatorEpoch,
                prepared.txnState() == TransactionState.PREPARE_COMMIT
                        ? TransactionResult.COMMIT
                        : TransactionResult.ABORT,
                partitions,
                prepared.clientTransactionVersion().featureLevel());
    }

    /**
     * Compares state, producer and timestamps, but not partitions. That suffices because a producer has one prepared
     * transaction at a time.
     */
    boolean isSameDecision(TxnTransitMetadata other) {
        return prepared.txnState() == other.txnState()
                && prepared.producerId() == other.producerId()
                && prepared.producerEpoch() == other.producerEpoch()
                && prepared.txnStartTimestamp() == other.txnStartTimestamp()
                && prepared.txnLastUpdateTimestamp() == other.txnLastUpdateTimestamp();
    }
}
