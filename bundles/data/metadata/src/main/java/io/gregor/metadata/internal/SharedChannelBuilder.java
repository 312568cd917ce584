package io.gregor.metadata.internal;

import io.gregor.internal.node.Role;
import io.gregor.shared.listener.AcceptedProtocols;
import io.gregor.shared.pem.StoreStamp;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.Reconfigurable;
import org.apache.kafka.common.network.ChannelBuilder;
import org.apache.kafka.common.network.ChannelBuilders;
import org.apache.kafka.common.network.ConnectionMode;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.security.ssl.SslFactory;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;

/**
 * Kafka's channel builder with its loaded stores and its login. Connections authenticate with it again later, so it is
 * closed when its last holder releases it. Shared: any thread.
 */
final class SharedChannelBuilder {
    private final Map<String, Object> values;
    private final ChannelBuilder builder;
    private final AtomicReference<StoreStamp> seen;
    private final AtomicInteger holders = new AtomicInteger(1);

    /** Reads the stores and logs in. The caller is the first holder. */
    SharedChannelBuilder(OutgoingSettings settings, SecurityProtocol protocol) {
        values = AcceptedProtocols.hasTls(protocol) ? settings.values() : Map.of();
        seen = new AtomicReference<>(StoreStamp.of(values));
        builder = ChannelBuilders.clientChannelBuilder(
                protocol,
                JaasContext.Type.SERVER,
                settings.config().values(),
                settings.listener(),
                settings.mechanism(),
                Time.SYSTEM,
                new LogContext());
    }

    ChannelBuilder kafka() {
        return builder;
    }

    /** Whether a store file has changed since the previous call. */
    boolean hasNewFiles() {
        StoreStamp now = StoreStamp.of(values);
        return !now.equals(seen.getAndSet(now));
    }

    /** Throws a KafkaException if a listener would not let these stores replace the loaded ones. */
    void checkReplacement(OutgoingSettings next) {
        Map<String, Object> nextValues = next.values();
        if (builder instanceof Reconfigurable loaded) {
            loaded.validateReconfiguration(nextValues);
        }
        if (next.target() == Role.BROKER && AcceptedProtocols.hasTls(next.protocol())) {
            try (SslFactory trustingItself = new SslFactory(ConnectionMode.SERVER, null, true)) {
                trustingItself.configure(nextValues);
            }
        }
    }

    SharedChannelBuilder retain() {
        holders.incrementAndGet();
        return this;
    }

    void release() {
        if (holders.decrementAndGet() == 0) {
            builder.close();
        }
    }
}
