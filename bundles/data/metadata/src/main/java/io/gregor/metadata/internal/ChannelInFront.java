package io.gregor.metadata.internal;

import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.raft.NetworkChannel;

/** A channel that looks at Raft's requests and responses on their way through another one. Immutable. */
abstract class ChannelInFront implements NetworkChannel {
    final NetworkChannel channel;

    ChannelInFront(NetworkChannel channel) {
        this.channel = channel;
    }

    @Override
    public final int newCorrelationId() {
        return channel.newCorrelationId();
    }

    @Override
    public final ListenerName listenerName() {
        return channel.listenerName();
    }

    /** Does nothing: the channel's owner closes it. */
    @Override
    public final void close() {}
}
