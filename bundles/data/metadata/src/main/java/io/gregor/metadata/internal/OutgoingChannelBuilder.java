package io.gregor.metadata.internal;

import java.nio.channels.SelectionKey;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import org.apache.kafka.common.memory.MemoryPool;
import org.apache.kafka.common.network.ChannelBuilder;
import org.apache.kafka.common.network.ChannelMetadataRegistry;
import org.apache.kafka.common.network.KafkaChannel;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/** Builds each connection of one selector with the security that is current then. Owned by the selector's thread. */
final class OutgoingChannelBuilder implements ChannelBuilder {
    private final OutgoingSecurity security;
    private final Function<String, SecurityProtocol> protocols;
    private final Map<String, SharedChannelBuilder> held = new HashMap<>();

    OutgoingChannelBuilder(OutgoingSecurity security, Function<String, SecurityProtocol> protocols) {
        this.security = security;
        this.protocols = protocols;
    }

    @Override
    public void configure(Map<String, ?> unused) {}

    @Override
    public KafkaChannel buildChannel(
            String id, SelectionKey key, int maxReceiveSize, MemoryPool responses, ChannelMetadataRegistry registry) {
        SharedChannelBuilder current = security.acquire(protocols.apply(id));
        SharedChannelBuilder previous = held.put(id, current);
        if (previous != null) {
            previous.release();
        }
        return current.kafka().buildChannel(id, key, maxReceiveSize, responses, registry);
    }

    @Override
    public void close() {
        held.values().forEach(SharedChannelBuilder::release);
        held.clear();
    }
}
