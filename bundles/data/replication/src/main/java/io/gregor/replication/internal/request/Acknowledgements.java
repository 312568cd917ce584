package io.gregor.replication.internal.request;

import io.gregor.replication.internal.partition.Partition;
import io.gregor.replication.internal.partition.PartitionAppends;
import io.gregor.replication.internal.partition.Partitions;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.server.purgatory.DelayedProduce.PartitionStatusValidator;

/**
 * Decides whether the ISR has the records of one acks=all request. That requires this broker to have led since the
 * append: as a follower it may have replaced the records with others at the same offsets. Filled by the appending
 * thread, then read by any thread.
 */
final class Acknowledgements implements PartitionStatusValidator {
    private final Partitions partitions;
    private final Map<TopicPartition, Term> terms = new HashMap<>(2);

    private record Term(Partition partition, int resignations) {}

    Acknowledgements(Partitions partitions) {
        this.partitions = partitions;
    }

    void beforeAppend(Partition partition) {
        terms.putIfAbsent(
                partition.topicPartition(),
                new Term(partition, partition.replicas().resignations()));
    }

    @Override
    public PartitionStatusValidator.Result validate(TopicPartition topicPartition, long requiredOffset) {
        Term term = Objects.requireNonNull(terms.get(topicPartition));
        var result = PartitionAppends.acknowledged(term.partition(), requiredOffset);
        if (term.partition().replicas().resignations() == term.resignations()) {
            return result;
        }
        Errors error = partitions.error(topicPartition);
        return new PartitionStatusValidator.Result(false, error == Errors.NONE ? Errors.NOT_LEADER_OR_FOLLOWER : error);
    }
}
