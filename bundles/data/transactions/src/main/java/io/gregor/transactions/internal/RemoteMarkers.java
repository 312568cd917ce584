package io.gregor.transactions.internal;

import org.apache.kafka.clients.KafkaClient;
import org.apache.kafka.common.utils.Time;

/**
 * A {@link TxnMarkerSenderThread} under its released logger name: Kafka's thread classes name their logger after the
 * class of the object. Owned by the sender thread.
 */
public final class RemoteMarkers extends TxnMarkerSenderThread {
    public RemoteMarkers(int brokerId, KafkaClient client, int requestTimeoutMs, Time time) {
        super(brokerId, client, requestTimeoutMs, time);
    }
}
