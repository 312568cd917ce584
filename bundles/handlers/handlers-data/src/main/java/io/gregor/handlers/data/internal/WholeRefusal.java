package io.gregor.handlers.data.internal;

import io.gregor.internal.replication.Replicas;
import io.gregor.internal.replication.Replicas.PartitionRecords;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.network.ClientInformation;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.storage.internals.log.RecordValidationException;
import org.jspecify.annotations.Nullable;

/**
 * Stores nothing of an idempotent kafkajs request if a filter refuses one of its batches for good. After any error,
 * kafkajs takes back the sequences of the whole request. The next batch for a partition that had succeeded would look like
 * a retry, and be acknowledged without being stored.
 *
 * <p>The other batches get a retriable error, so a client that only resembles kafkajs sends them again. Those that are
 * stored already still succeed. Immutable.
 */
public final class WholeRefusal {
    private static final short NEWEST_VERSION_OF_KAFKAJS = 7;

    private WholeRefusal() {}

    /**
     * Refuses the other batches, if that is needed.
     *
     * @return the partition whose error must come first, because kafkajs acts on that alone; null if nothing was done
     */
    public static @Nullable TopicPartition apply(RequestContext client, Replicas replicas, List<PartitionRecords> all) {
        if (client.apiVersion() > NEWEST_VERSION_OF_KAFKAJS
                || all.size() < 2
                || !client.clientInformation.equals(ClientInformation.EMPTY)) {
            return null;
        }
        for (PartitionRecords one : all) {
            if (isRefusedForGood(one) && isOfIdempotentKafkajs(one.records().firstBatch()) && isNew(one, replicas)) {
                TopicPartition cause = one.partition().topicPartition();
                var retry = new RecordValidationException(
                        Errors.NOT_ENOUGH_REPLICAS.exception(
                                "a filter refuses partition=" + cause + " of this request; retry without it"),
                        List.of());
                all.replaceAll(other -> other.refusal() == null ? other.filtered(other.records(), retry) : other);
                return cause;
            }
        }
        return null;
    }

    private static boolean isRefusedForGood(PartitionRecords one) {
        RecordValidationException refusal = one.refusal();
        return refusal != null && !(refusal.invalidException() instanceof RetriableException);
    }

    /** Java's producers leave the leader epoch at -1. */
    private static boolean isOfIdempotentKafkajs(RecordBatch batch) {
        return batch.hasProducerId() && batch.partitionLeaderEpoch() == 0;
    }

    /** The retry of a stored batch succeeds despite its refusal, and must not hold up the others. */
    private static boolean isNew(PartitionRecords one, Replicas replicas) {
        RecordBatch batch = one.records().firstBatch();
        return replicas.log(one.partition().topicPartition()).stream()
                .flatMap(log -> log.activeProducers().stream())
                .filter(known ->
                        known.producerId() == batch.producerId() && known.producerEpoch() == batch.producerEpoch())
                .allMatch(
                        known -> DefaultRecordBatch.incrementSequence(known.lastSequence(), 1) == batch.baseSequence());
    }
}
