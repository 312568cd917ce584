package io.gregor.groups;

import io.gregor.internal.node.Configurations;
import io.gregor.internal.transactions.TransactionVerification;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.server.transaction.AddPartitionsToTxnManager.TransactionSupportedOperation;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;

/**
 * Gives the group coordinator access to transaction verification, which starts later because the transaction
 * coordinator needs the group coordinator. Until the service is bound, clients receive COORDINATOR_NOT_AVAILABLE and
 * retry. Shared: any thread.
 */
@Component(
        configurationPid = Configurations.BROKER,
        configurationPolicy = ConfigurationPolicy.REQUIRE,
        service = LateVerification.class)
public final class LateVerification implements TransactionVerification {

    @Reference(
            target = "(role=broker)",
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    volatile @Nullable TransactionVerification current;

    @Override
    public CompletableFuture<Verified> verify(
            String transactionalId,
            long producerId,
            short producerEpoch,
            Map<TopicPartition, Integer> firstSequences,
            TransactionSupportedOperation operation) {
        TransactionVerification verification = current;
        return verification == null
                ? CompletableFuture.completedFuture(coordinatorNotAvailable(firstSequences))
                : verification.verify(transactionalId, producerId, producerEpoch, firstSequences, operation);
    }

    private static Verified coordinatorNotAvailable(Map<TopicPartition, Integer> partitions) {
        return new Verified(
                Map.of(),
                partitions.keySet().stream()
                        .collect(Collectors.toMap(one -> one, one -> Errors.COORDINATOR_NOT_AVAILABLE)));
    }
}
