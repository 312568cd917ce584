package io.gregor.api.security;

import java.net.InetAddress;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import org.apache.kafka.common.network.ChannelMetadataRegistry;
import org.apache.kafka.common.requests.ApiVersionsResponse;
import org.osgi.annotation.versioning.ProviderType;

/**
 * A client connection, as its channel layer and its authenticator see it. Owned by the connection's processor thread;
 * the connection can migrate to another processor. A task passed to {@link #aside} may also call {@link #id},
 * {@link #facts} and {@link #apiVersions}.
 */
@ProviderType
public interface SecuredConnection {
    /**
     * The connection id, for log lines.
     *
     * @return {@code local:port-remote:port-processor-index}
     */
    String id();

    /**
     * The connection's selection key.
     *
     * @return a key that stays valid for the connection's lifetime, even if the connection migrates to another selector
     */
    SelectionKey key();

    /**
     * The client's address. Any thread.
     *
     * @return the one in the PROXY header of a trusted load balancer, or else that of the socket's peer
     */
    default InetAddress clientAddress() {
        return ((SocketChannel) key().channel()).socket().getInetAddress();
    }

    /**
     * The registry for what the handshake reveals about the client: its software (KIP-511) and the negotiated cipher.
     *
     * @return the registry of this connection
     */
    ChannelMetadataRegistry facts();

    /**
     * Builds the response to an ApiVersions request that arrives before authentication.
     *
     * @param version the version of the request, at most the latest one
     * @return the same response that the listener sends to an authenticated client
     * @throws IllegalStateException if no response can be built at the moment; close the connection then
     */
    ApiVersionsResponse apiVersions(short version);

    /**
     * Runs a slow or blocking task on a handshake thread, for example TLS computations or a lookup in a user directory.
     *
     * <p>Call it from {@code handshake}, {@code authenticate} or {@code reauthenticate}, at most once per call. The
     * task starts after that call has returned. Until the task ends, the processor does not read from the connection
     * and calls neither its layer nor its authenticator. Then the processor calls {@code handshake} or
     * {@code authenticate} again.
     *
     * <p>If the connection closes meanwhile, its socket is closed at once. The handshake thread closes the layer and
     * the authenticator after the task. A task that has not started by then is skipped.
     *
     * @param step the task; it stores its result or failure for the next call. If it throws, the connection is closed
     * @throws IllegalStateException if called outside those methods, or twice in one call
     */
    void aside(Runnable step);
}
