package io.gregor.transport.internal.proxy;

import io.gregor.internal.transport.ConnectionRouter;
import io.gregor.internal.transport.ConnectionRouter.Greeting;
import io.gregor.internal.transport.ConnectionRouter.Route;
import io.gregor.shared.keys.GregorConfigs;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import org.jspecify.annotations.Nullable;

/**
 * What tells the {@link Route} of a connection before it is served: the PROXY header of a load balancer, and then the greeting on a
 * listener that relays, or the first byte on a listener with two protocols. Owned by the acceptor thread.
 */
public final class Preamble {
    private final String listener;
    private final @Nullable ConnectionRouter router;
    private final boolean hasTwoProtocols;
    private InetSocketAddress client;
    private @Nullable ProxyHeader header;
    private @Nullable Greeting greeting;

    /** The router is null unless the listener relays. */
    public Preamble(
            String listener,
            InetSocketAddress peer,
            boolean isOfProxy,
            @Nullable ConnectionRouter router,
            boolean hasTwoProtocols) {
        this.hasTwoProtocols = hasTwoProtocols;
        this.listener = listener;
        this.router = router;
        this.client = peer;
        this.header = isOfProxy ? new ProxyHeader(peer) : null;
    }

    /**
     * Returns null while bytes are missing.
     *
     * @throws ProtocolException with a fault for {@link #reason}
     */
    public @Nullable Route read(ByteChannel socket) throws IOException {
        if (header != null && !readHeader(header, socket)) {
            return null;
        }
        if (router == null) {
            return hasTwoProtocols ? readFirstByte(socket) : Route.direct(client);
        }
        if (greeting == null) {
            greeting = router.greeting(listener, client, false);
        }
        return greeting.read(socket);
    }

    private @Nullable Route readFirstByte(ByteChannel socket) throws IOException {
        ByteBuffer first = ByteBuffer.allocate(1);
        if (socket.read(first) < 0) {
            throw new EOFException();
        }
        return first.hasRemaining()
                ? null
                : new Route(client, ConnectionRouter.NO_BROKER, ConnectionRouter.NO_BROKER, first.flip());
    }

    /** A broker may have an address in the range of the load balancers, and its relay sends no PROXY header. */
    private boolean readHeader(ProxyHeader begun, ByteChannel socket) throws IOException {
        try {
            InetSocketAddress named = begun.read(socket);
            if (named == null) {
                return false;
            }
            client = named;
        } catch (ProtocolException other) {
            if (router == null || !begun.isExactly(ConnectionRouter.MAGIC)) {
                throw other;
            }
            greeting = router.greeting(listener, client, true);
        }
        header = null;
        return true;
    }

    /** Says why the connection is closed, given what is wrong with the part that is being read, such as {@code is late}. */
    public String reason(String fault) {
        return header == null
                ? "its greeting " + fault
                : "its PROXY header " + fault + "; have the load balancer send one, or take it out of "
                        + GregorConfigs.PROXY_PROTOCOL_ADDRESSES_CONFIG;
    }
}
