package io.gregor.handlers.data.internal;

import io.gregor.internal.replication.Replicas.PartitionRecords;
import java.util.List;
import org.apache.kafka.common.network.ClientInformation;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.requests.RequestContext;

/**
 * The client library behind a Produce request, as far as it decides which refusals are safe. The request alone shows it,
 * so the age of the connection does not matter. Immutable.
 */
public enum ProducerLibrary {
    /** Idempotent kafkajs, or an older sarama, whose requests look the same. */
    KAFKAJS,

    /** Sarama, if it names itself or uses a version that kafkajs lacks. */
    SARAMA,

    /** Such as Java and librdkafka, which send a batch before the previous one is acknowledged. */
    OTHER;

    private static final short NEWEST_VERSION_OF_KAFKAJS = 7;

    /** An old librdkafka does not name its software, and only this default tells it from kafkajs. */
    private static final String CLIENT_ID_OF_LIBRDKAFKA = "rdkafka";

    /** Call it before a filter or the log has changed the batches. */
    public static ProducerLibrary of(RequestContext client, List<PartitionRecords> sent) {
        if (!client.clientInformation.equals(ClientInformation.EMPTY)) {
            return client.clientInformation.softwareName().equals("sarama") ? SARAMA : OTHER;
        }
        if (sent.isEmpty() || CLIENT_ID_OF_LIBRDKAFKA.equals(client.clientId())) {
            return OTHER;
        }
        long producerId = sent.get(0).records().firstBatch().producerId();
        for (PartitionRecords one : sent) {
            RecordBatch batch = one.records().firstBatch();
            // Java's producers leave the leader epoch at -1.
            if (!batch.hasProducerId() || batch.producerId() != producerId || batch.partitionLeaderEpoch() != 0) {
                return OTHER;
            }
        }
        return client.apiVersion() <= NEWEST_VERSION_OF_KAFKAJS ? KAFKAJS : SARAMA;
    }

    /** Whether it has one request in flight to a broker. Asking it to retry in order then only does harm. */
    public boolean sendsOneRequestAtATime() {
        return this != OTHER;
    }
}
