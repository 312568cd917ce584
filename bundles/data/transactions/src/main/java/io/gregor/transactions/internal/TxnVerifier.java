package io.gregor.transactions.internal;

import java.util.Collection;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.server.transaction.AddPartitionsToTxnManager.AppendCallback;
import org.apache.kafka.server.transaction.AddPartitionsToTxnManager.TransactionSupportedOperation;

/**
 * Asks a transaction's coordinator to verify or add partitions. Kafka's {@code AddPartitionsToTxnManager} does so over
 * the network. Shared: any thread; does not block.
 */
@FunctionalInterface
public interface TxnVerifier {
    /**
     * Starts the request.
     *
     * @param refused called once, on any thread, with the error of each partition that is not in the transaction
     */
    void addOrVerifyTransaction(
            String transactionalId,
            long producerId,
            short producerEpoch,
            Collection<TopicPartition> partitions,
            AppendCallback refused,
            TransactionSupportedOperation operation);
}
