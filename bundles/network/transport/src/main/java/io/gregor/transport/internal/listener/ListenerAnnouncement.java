package io.gregor.transport.internal.listener;

import java.util.List;
import org.apache.kafka.common.Endpoint;

/** Publishes the endpoints of a role to the node and to the cluster. Shared: any thread. */
public interface ListenerAnnouncement {
    /** Publishes these listeners to the other bundles, replacing the previous ones. */
    void show(BoundPorts ports);

    /**
     * Registers these endpoints with the cluster and waits for the result. Does nothing before the node is registered.
     *
     * @throws org.apache.kafka.common.KafkaException if the registration is refused or times out; the previous
     *     endpoints then stay in effect
     */
    void register(List<Endpoint> advertised, List<Endpoint> previous);
}
