package io.gregor.metadata.internal;

import java.util.Map;
import org.apache.kafka.common.Reconfigurable;
import org.apache.kafka.common.memory.MemoryPool;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.ChannelBuilder;
import org.apache.kafka.common.network.NetworkReceive;
import org.apache.kafka.common.network.Selector;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;
import org.apache.kafka.server.config.AbstractKafkaConfig;

/**
 * The selector of a network client. Its channel builder receives new TLS settings until the selector is closed. Owned
 * by the thread that polls the client.
 */
public final class ReconfigurableSelector extends Selector {
    private final AbstractKafkaConfig config;
    private final ChannelBuilder builder;

    /** Registers the builder with the configuration. */
    public ReconfigurableSelector(
            AbstractKafkaConfig config,
            Metrics metrics,
            Time time,
            String metricGroup,
            Map<String, String> metricTags,
            ChannelBuilder builder,
            MemoryPool responses,
            LogContext log) {
        super(
                NetworkReceive.UNLIMITED,
                config.connectionsMaxIdleMs(),
                metrics,
                time,
                metricGroup,
                metricTags,
                false,
                false,
                builder,
                responses,
                log);
        this.config = config;
        this.builder = builder;
        if (builder instanceof Reconfigurable changing) {
            config.addReconfigurable(changing);
        }
    }

    @Override
    public void close() {
        if (builder instanceof Reconfigurable changing) {
            config.removeReconfigurable(changing);
        }
        super.close();
    }
}
