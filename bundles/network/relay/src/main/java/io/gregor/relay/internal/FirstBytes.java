package io.gregor.relay.internal;

import io.gregor.internal.transport.ConnectionRouter;
import io.gregor.internal.transport.ConnectionRouter.Route;
import io.gregor.shared.keys.GregorConfigs;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;
import java.util.Optional;
import java.util.function.ToIntFunction;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.common.utils.internals.ByteUtils;
import org.jspecify.annotations.Nullable;

/**
 * Reads the beginning of a connection. It is either a client's {@link ClientHello}, or the {@link RelayProof} of another broker, whose
 * connection is then served here whatever name it has. Owned by the acceptor thread.
 */
public final class FirstBytes implements ConnectionRouter.Greeting {
    static final ByteBuffer MAGIC =
            ByteBuffer.wrap(Utils.utf8(ConnectionRouter.MAGIC)).asReadOnlyBuffer();

    private final Listener listener;
    private final InetSocketAddress peer;
    private final ByteBuffer first = ByteBuffer.allocate(MAGIC.remaining()).limit(ClientHello.HEADER_BYTES);
    private ConnectionRouter.Greeting step;

    /**
     * What the connections of a listener have in common. Immutable.
     *
     * @param brokerOf gives the other broker that has a server name, or else {@link ConnectionRouter#NO_BROKER}
     * @param onRefusal counts a wrong proof
     */
    public record Listener(String name, RelayProof proofs, ToIntFunction<String> brokerOf, Runnable onRefusal) {}

    public FirstBytes(Listener listener, InetSocketAddress peer, boolean hasMagic) {
        this.listener = listener;
        this.peer = peer;
        this.step = hasMagic ? this::challenge : this::readHeader;
    }

    /** Reads once, and returns whether the buffer is full. */
    static boolean fill(ReadableByteChannel socket, ByteBuffer buffer) throws IOException {
        if (buffer.hasRemaining() && socket.read(buffer) < 0) {
            throw new EOFException("it has closed the connection");
        }
        return !buffer.hasRemaining();
    }

    /** Writes a few bytes, which a new socket always takes. */
    static void send(WritableByteChannel socket, ByteBuffer bytes) throws IOException {
        socket.write(bytes);
        if (bytes.hasRemaining()) {
            throw new IOException("it takes no bytes");
        }
    }

    @Override
    public @Nullable Route read(ByteChannel socket) throws IOException {
        return step.read(socket);
    }

    private @Nullable Route goOn(ConnectionRouter.Greeting next, ByteChannel socket) throws IOException {
        step = next;
        return next.read(socket);
    }

    private @Nullable Route readHeader(ByteChannel socket) throws IOException {
        if (!fill(socket, first)) {
            return null;
        }
        if (first.duplicate().flip().equals(MAGIC.slice(0, first.limit()))) {
            first.limit(first.capacity());
            return goOn(this::readMagic, socket);
        }
        ClientHello hello = new ClientHello(first.flip());
        return goOn(same -> hello.read(same) ? route(hello) : null, socket);
    }

    private Route route(ClientHello hello) {
        return new Route(
                peer, ConnectionRouter.NO_BROKER, listener.brokerOf().applyAsInt(hello.serverName()), hello.bytes());
    }

    private @Nullable Route readMagic(ByteChannel socket) throws IOException {
        if (!fill(socket, first)) {
            return null;
        }
        if (!first.flip().equals(MAGIC)) {
            throw new ProtocolException("is that of a relay of another release");
        }
        return challenge(socket);
    }

    private @Nullable Route challenge(ByteChannel socket) throws IOException {
        byte[] challenge = listener.proofs().challenge();
        send(socket, ByteBuffer.wrap(challenge));
        ByteBuffer proof = ByteBuffer.allocate(RelayProof.BYTES);
        return goOn(same -> fill(same, proof) ? judge(same, challenge, proof.array()) : null, socket);
    }

    private Route judge(ByteChannel socket, byte[] challenge, byte[] proof) throws IOException {
        Optional<RelayProof.Claim> claim = listener.proofs().check(listener.name(), challenge, proof);
        if (claim.isEmpty()) {
            listener.onRefusal().run();
            send(socket, ByteBuffer.wrap(new byte[] {RelayProof.REFUSED}));
            throw new ProtocolException(
                    "claims to be a relay's, without proof of " + GregorConfigs.CLUSTER_SECRET_CONFIG);
        }
        send(socket, ByteBuffer.wrap(new byte[] {RelayProof.ACCEPTED}));
        InetSocketAddress client = claim.get().client();
        if (client == null) {
            throw new EOFException("the relay has only tested the way");
        }
        return new Route(client, claim.get().relayId(), ConnectionRouter.NO_BROKER, ByteUtils.EMPTY_BUF);
    }
}
