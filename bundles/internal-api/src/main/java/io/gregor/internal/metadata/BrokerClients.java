package io.gregor.internal.metadata;

import org.apache.kafka.clients.NetworkClient;
import org.apache.kafka.common.memory.MemoryPool;

/**
 * Opens network clients that connect to brokers, including this one, over the inter-broker listener. A service of the
 * metadata bundle on nodes with the broker role. Shared: any thread.
 */
public interface BrokerClients {
    /**
     * Returns a new, unconnected client. Only one thread may poll it, and the caller closes it.
     *
     * @param name the client's purpose, used in its metric names and log lines
     */
    NetworkClient open(String name);

    /**
     * Returns a client as {@link #open} does, for one command that reports failures itself. It logs nothing and
     * publishes no metrics. The clients of {@link #open} share their sensors: closing one removes the metrics of all.
     */
    NetworkClient openQuiet(String name);

    /**
     * Returns a client as {@link #open} does, with the settings and metric names of Kafka's replica fetchers. It has no
     * reconnect backoff and sends no ApiVersions request: the caller takes the versions from {@code metadata.version}.
     *
     * @param fetcherId the fetcher's number among those for this leader, from 0
     * @param responses supplies the buffer of each response
     */
    NetworkClient openFetcher(int leaderId, int fetcherId, MemoryPool responses);
}
