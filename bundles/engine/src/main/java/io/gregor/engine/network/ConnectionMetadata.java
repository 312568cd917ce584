package io.gregor.engine.network;

import org.apache.kafka.common.network.ChannelMetadataRegistry;
import org.apache.kafka.common.network.CipherInformation;
import org.apache.kafka.common.network.ClientInformation;
import org.jspecify.annotations.Nullable;

/** The cipher and the client software recorded before the first request. Shared: one thread at a time writes. */
public final class ConnectionMetadata implements ChannelMetadataRegistry {
    private volatile @Nullable CipherInformation cipher;
    private volatile @Nullable ClientInformation client;

    @Override
    public void registerCipherInformation(CipherInformation agreed) {
        cipher = agreed;
    }

    @Override
    public @Nullable CipherInformation cipherInformation() {
        return cipher;
    }

    @Override
    public void registerClientInformation(ClientInformation learnt) {
        client = learnt;
    }

    @Override
    public @Nullable ClientInformation clientInformation() {
        return client;
    }

    @Override
    public void close() {
        // nothing to release
    }
}
