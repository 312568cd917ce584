package io.gregor.internal.transactions;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.WriteTxnMarkersRequest.TxnMarkerEntry;

/**
 * Writes transaction markers to the partitions that this broker leads. A service with the property {@code role}.
 * Shared: any thread; no method blocks.
 */
public interface TransactionMarkers {
    /**
     * Appends a marker to local leaders. Markers for {@code __consumer_offsets} go through the group coordinator, which
     * commits or discards the transaction's offsets.
     *
     * @param marker the marker and its partitions
     * @return one entry per partition, once each has rejected the marker or replicated it to its ISR; never completes
     *     exceptionally. The error is UNKNOWN_TOPIC_OR_PARTITION or NOT_LEADER_OR_FOLLOWER if this broker is not the
     *     leader, and REQUEST_TIMED_OUT if followers took too long. A coordinator handles errors as Kafka's
     *     TransactionMarkerRequestCompletionHandler does
     */
    CompletableFuture<Map<TopicPartition, Errors>> append(TxnMarkerEntry marker);
}
