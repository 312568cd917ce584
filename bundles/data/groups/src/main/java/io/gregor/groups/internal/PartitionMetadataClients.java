package io.gregor.groups.internal;

import io.gregor.internal.metadata.BrokerClients;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.server.util.NetworkPartitionMetadataClient;
import org.apache.kafka.server.util.PartitionMetadataClient;
import org.apache.kafka.server.util.timer.Timer;

/**
 * Creates the client that looks up end offsets on any leader. The group coordinator needs them for the lag of share
 * groups, and {@code /metrics} for that of the others. The client starts its thread and connects on the first lookup.
 * Immutable.
 */
public final class PartitionMetadataClients {
    private static final String CLIENT = "NetworkPartitionMetadataClient";

    private PartitionMetadataClients() {}

    /** The client reaches the leaders on the inter-broker listener and schedules retries on {@code timer}. */
    public static PartitionMetadataClient of(BrokerClients clients, Timer timer) {
        return new NetworkPartitionMetadataClient(
                clients.metadata(), () -> clients.open(CLIENT), Time.SYSTEM, clients.listener(), timer);
    }
}
