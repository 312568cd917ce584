package io.gregor.engine.network;

import java.net.InetSocketAddress;
import org.apache.kafka.common.network.ChannelMetadataRegistry;
import org.apache.kafka.common.network.CipherInformation;
import org.apache.kafka.common.network.ClientInformation;
import org.jspecify.annotations.Nullable;

/** The address, cipher and software of the client, recorded before the first request. Shared: one thread at a time writes. */
public final class ConnectionMetadata implements ChannelMetadataRegistry {
    private volatile @Nullable CipherInformation cipher;
    private volatile @Nullable ClientInformation client;
    private volatile @Nullable InetSocketAddress address;
    private volatile int relayedFrom = -1;

    /** Sets the peer of the socket, or the client that a proxy or a relay names. */
    public void registerAddress(InetSocketAddress ofClient) {
        address = ofClient;
    }

    public void registerRelay(int brokerId) {
        relayedFrom = brokerId;
    }

    /** The broker that passes the connection's bytes, or -1. */
    public int relayedFrom() {
        return relayedFrom;
    }

    /** Null until it is registered. */
    public @Nullable InetSocketAddress address() {
        return address;
    }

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
