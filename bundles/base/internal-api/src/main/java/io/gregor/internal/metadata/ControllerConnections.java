package io.gregor.internal.metadata;

import org.apache.kafka.common.network.ChannelBuilder;

/** Secures connections to any controller, active or not. A service of the metadata bundle. Shared: any thread. */
public interface ControllerConnections {
    /** Returns a builder with the current settings, for one selector of the caller, which closes it. */
    ChannelBuilder channelBuilder();

    /** Returns a value that changes when the node gets other settings or store files for these connections. It reads the files' times. */
    Object credentials();
}
