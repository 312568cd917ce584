package io.gregor.transactions.internal;

import java.util.Map;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.WriteTxnMarkersRequest.TxnMarkerEntry;

/** Sends markers to other brokers and schedules retries. Shared: any thread; no method blocks. */
public interface MarkerChannel {
    /** Receives the result of a marker, on the sender thread. */
    interface Reply {
        /** Has one entry per partition. A missing partition got no response. */
        void received(Map<TopicPartition, Errors> errors);
    }

    /** Queues a marker for sending. */
    void send(Node destination, TxnMarkerEntry marker, Reply reply);

    /** Runs work on the sender thread after a delay. The work must not block. */
    void later(long delayMs, Runnable work);
}
