package io.gregor.relay.internal;

import io.gregor.shared.keys.GregorConfigs;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** Connects to a target, and gives it the {@link RelayProof}. Owned by the thread of its {@link RelayLoop}. */
final class Dial implements RelayLoop.Work {
    /** For the connection and the proof together. It allows for one lost packet. */
    static final long LIMIT_MS = 3_000;

    private final RelayProof proofs;
    private final RelayTarget target;
    private final InetSocketAddress address;
    private final @Nullable InetSocketAddress client;
    private final CompletableFuture<SocketChannel> accepted = new CompletableFuture<>();
    private final ByteBuffer challenge = ByteBuffer.allocate(RelayProof.CHALLENGE_BYTES);
    private final ByteBuffer verdict = ByteBuffer.allocate(1);
    private final long dueNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(LIMIT_MS);
    private @Nullable SocketChannel socket;

    /** Without a client, it only tests the way. */
    Dial(RelayProof proofs, RelayTarget target, InetSocketAddress address, @Nullable InetSocketAddress client) {
        this.proofs = proofs;
        this.target = target;
        this.address = address;
        this.client = client;
    }

    /** Completes with the socket, which the caller must close, or with an {@link IOException} that has a reason for the operator. */
    CompletableFuture<SocketChannel> accepted() {
        return accepted;
    }

    @Override
    public void begin(RelayLoop loop) throws IOException {
        SocketChannel opened = SocketChannel.open();
        socket = opened;
        opened.configureBlocking(false);
        opened.setOption(StandardSocketOptions.TCP_NODELAY, true);
        opened.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
        SelectionKey key = loop.register(opened, SelectionKey.OP_CONNECT, this);
        if (opened.connect(address)) {
            introduce(key, opened);
        }
    }

    @Override
    public void ready(RelayLoop loop, SelectionKey key) throws IOException {
        SocketChannel open = (SocketChannel) key.channel();
        if (!open.isConnected()) {
            if (open.finishConnect()) {
                introduce(key, open);
            }
        } else if (challenge.hasRemaining()) {
            if (FirstBytes.fill(open, challenge)) {
                FirstBytes.send(open, proofs.prove(target, challenge.array(), client));
            }
        } else if (FirstBytes.fill(open, verdict)) {
            if (verdict.get(0) != RelayProof.ACCEPTED) {
                throw new ProtocolException("it refuses the proof, so it is another broker, or has another "
                        + GregorConfigs.CLUSTER_SECRET_CONFIG);
            }
            key.interestOps(0);
            loop.remove(this);
            accepted.complete(open);
        }
    }

    private static void introduce(SelectionKey key, SocketChannel open) throws IOException {
        FirstBytes.send(open, FirstBytes.MAGIC.duplicate());
        key.interestOps(SelectionKey.OP_READ);
    }

    @Override
    public void tick(RelayLoop loop, long nowNs) throws IOException {
        if (nowNs - dueNs >= 0) {
            throw new SocketTimeoutException("it does not respond: waitedMs=" + LIMIT_MS);
        }
    }

    @Override
    public void fail(Exception fault) {
        Utils.closeQuietly(socket, "socket to a broker");
        accepted.completeExceptionally(new IOException(
                "address=" + Utils.formatAddress(address.getHostString(), address.getPort()) + ": "
                        + Objects.requireNonNullElse(fault.getMessage(), fault.toString()),
                fault));
    }

    /** The result never completes, so the client's connection stays open, and the next relay dials again. */
    @Override
    public void leave() {
        Utils.closeQuietly(socket, "socket to a broker");
    }
}
