package io.gregor.transactions.internal;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.server.transaction.AddPartitionsToTxnManager.AppendCallback;
import org.apache.kafka.server.transaction.AddPartitionsToTxnManager.TransactionSupportedOperation;

/**
 * Answers the calls to remote coordinators that are open when their sender stops. Kafka's sender drops them, and the
 * requests that made them would never end. The requests in flight bound their number. Shared: any thread.
 */
public final class PendingVerifications implements TxnVerifier, AutoCloseable {
    private final TxnVerifier remote;
    private final Set<Call> pending = ConcurrentHashMap.newKeySet();
    private volatile boolean isClosed;

    public PendingVerifications(TxnVerifier remote) {
        this.remote = remote;
    }

    @Override
    public void addOrVerifyTransaction(
            String transactionalId,
            long producerId,
            short producerEpoch,
            Collection<TopicPartition> partitions,
            AppendCallback refused,
            TransactionSupportedOperation operation) {
        Call call = new Call(partitions, refused);
        pending.add(call);
        if (isClosed) {
            call.fail();
        } else {
            remote.addOrVerifyTransaction(transactionalId, producerId, producerEpoch, partitions, call, operation);
        }
    }

    /** Fails the open calls and all later ones with an error that producers retry. */
    @Override
    public void close() {
        isClosed = true;
        pending.forEach(Call::fail);
    }

    private final class Call implements AppendCallback {
        private final Collection<TopicPartition> partitions;
        private final AppendCallback refused;

        Call(Collection<TopicPartition> partitions, AppendCallback refused) {
            this.partitions = partitions;
            this.refused = refused;
        }

        @Override
        public void complete(Map<TopicPartition, Errors> errors) {
            if (pending.remove(this)) {
                refused.complete(errors);
            }
        }

        void fail() {
            Map<TopicPartition, Errors> errors = new HashMap<>();
            partitions.forEach(partition -> errors.put(partition, Errors.COORDINATOR_NOT_AVAILABLE));
            complete(errors);
        }
    }
}
