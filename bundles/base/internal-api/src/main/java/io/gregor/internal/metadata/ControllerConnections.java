package io.gregor.internal.metadata;

import org.apache.kafka.common.network.ChannelBuilder;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/** Secures connections to any controller, active or not. A service of the metadata bundle. Shared: any thread. */
public interface ControllerConnections {
    /** Returns a builder with the current settings, for one selector of the caller, which closes it. */
    ChannelBuilder channelBuilder();

    /** Like {@link #channelBuilder()}, for a protocol that the node does not call with yet. */
    ChannelBuilder channelBuilder(SecurityProtocol protocol);

    /** Returns a value that changes when the node gets other settings or store files for these connections. It reads the files' times. */
    Object credentials();
}
